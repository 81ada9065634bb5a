"""Resolves a stack's cluster and namespace. Both must be explicit: `kubectl`'s current context is never used.

Both names come from environment variables, or from the file in which this clone's last `quicksand up` saved them.
"""

import json
import os
from contextlib import suppress
from dataclasses import asdict, dataclass, field, replace
from pathlib import Path

from quicksand.base.checkout import CHECKOUT
from quicksand.base.errors import StackError
from quicksand.base.files import write_atomically
lazy from quicksand.runtimes.docker import preflight

STATE = CHECKOUT / ".kubernetes"  # not in git
CONTEXT, NAMESPACE = "QUICKSAND_CONTEXT", "QUICKSAND_NAMESPACE"
REGISTRY, VALUES = "QUICKSAND_REGISTRY", "QUICKSAND_VALUES"


@dataclass(frozen=True)
class Target:
    context: str
    namespace: str
    registry: str = ""
    values: list[str] = field(default_factory=list)  # paths of Helm values files
    secrets: str = ""  # path of the secrets directory
    environment: str = ""  # the release's ENVIRONMENT; empty if this clone has not installed the release

    @property
    def directory(self) -> Path:
        """The secrets directory: SECRETS if the shell sets it, or else the directory saved by the last `up`."""
        kept = self.secrets and not os.environ.get("SECRETS")
        return Path(self.secrets) if kept else preflight.secrets_directory().resolve()


def in_shell() -> bool:
    """Whether environment variables name both the context and the namespace."""
    return bool(os.environ.get(CONTEXT) and os.environ.get(NAMESPACE))


def find(stack: str) -> Target:
    """Return a stack's target. Raises `StackError` unless a context and a namespace were named."""
    known = _read(stack)
    context, namespace = os.environ.get(CONTEXT) or known.context, os.environ.get(NAMESPACE) or known.namespace
    if not (context and namespace):
        raise StackError(
            f"name the cluster: quicksand up --context NAME --namespace NAME, or set {CONTEXT} and {NAMESPACE}"
        )
    if (context, namespace) != (known.context, known.namespace):  # ignore options saved for another target
        known = Target(context, namespace)
    values = [str(Path(each).resolve()) for each in os.environ.get(VALUES, "").split(os.pathsep) if each]
    return replace(
        known,
        registry=os.environ.get(REGISTRY, known.registry).rstrip("/"),
        values=values if VALUES in os.environ else known.values,
    )


def remember(stack: str, target: Target) -> None:
    STATE.mkdir(exist_ok=True)
    write_atomically(_file(stack), json.dumps(asdict(target), indent=2) + "\n")


def forget(stack: str, target: Target) -> None:
    if (known := _read(stack)).context == target.context and known.namespace == target.namespace:
        _file(stack).unlink()


def _read(stack: str) -> Target:
    with suppress(OSError, ValueError, TypeError):
        return Target(**json.loads(_file(stack).read_text()))
    return Target("", "")


def _file(stack: str) -> Path:
    return STATE / f"{stack}.json"
