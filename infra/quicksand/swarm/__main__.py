"""`python -m quicksand.swarm <registry>`: the stack on machines of your own. docs/swarm.md has the whole way there."""

import os
import sys
from collections.abc import Callable

from quicksand.cli.parser import Parser
from quicksand.compose import docker, engine, preflight
from quicksand.stack import DEFAULT_STACK, StackError
from quicksand.stack.ports import parse_base
from quicksand.swarm import encryption, images
from quicksand.swarm.clusters import MEMBERS
from quicksand.swarm.deploy import deploy, images_of

LABEL = '{{index .Spec.Labels "quicksand"}}'


def main() -> None:
    """Build, push and deploy; a mistake of the user's is one sentence and exit status 1."""
    parser = Parser(
        prog="python -m quicksand.swarm", description="Deploy the stack, or update it, on the machines of a swarm."
    )
    parser.add_argument("registry", help="where the machines get their images, such as registry.example/quicksand")
    parser.add_argument("--manager", default="", help="a manager of the swarm, such as ssh://root@10.0.0.1 (this one)")
    parser.add_argument("--stack", default=os.environ.get("STACK") or DEFAULT_STACK, help="its name (env STACK)")
    parser.add_argument("--encrypted", action="store_true", help="encrypt the networks between the machines")
    arguments = parser.parse_args()
    try:
        _deploy(arguments.stack, arguments.registry, arguments.manager, encrypted=arguments.encrypted)
    except StackError as error:
        sys.exit(str(error))


def _deploy(name: str, registry: str, manager: str, *, encrypted: bool) -> None:
    refuse_development()
    engine.refuse_unfit()
    preflight.refuse_secrets(secrets := preflight.secrets_directory(), (*preflight.SECRETS, *preflight.ETCD))
    ask = docker.at(manager)
    refuse_unlabelled(ask)
    certificate = encryption.certificate(secrets)
    encrypted = encryption.networks_are_encrypted(name, ask, wanted=encrypted)
    variables = images.build(name, parse_base(os.environ.get("BASE_PORT")))
    variables["EDGE_PORT"] = os.environ.get("EDGE_PORT", variables["EDGE_PORT"])  # the only one: it may be 443
    print("the images are built", flush=True)
    pushed = {key: images.push(image, registry) for key, image in images.named(images_of(), variables).items()}
    print(f"{registry} has them", flush=True)
    deploy(
        name,
        secrets=secrets,
        ports={},
        images=pushed,
        variables=variables,
        docker=ask,
        certificate=certificate,
        encrypted=encrypted,
    )
    place = f"{'https' if certificate else 'http'}://MACHINE:{variables['EDGE_PORT']}"
    print(f"'{name}' starts; each machine's edge answers at {place}: see docker stack ps {name}")


def refuse_development() -> None:
    """Raises `StackError` unless the stack is to run in production: its edges answer whoever reaches these machines."""
    if (environment := preflight.environment()) != preflight.PRODUCTION:
        raise StackError(
            f"ENVIRONMENT={environment} is for a machine that only you reach: export ENVIRONMENT=production and"
            " SECRETS=~/quicksand-secrets (make secrets DIR=~/quicksand-secrets makes them), then deploy again"
        )


def refuse_unlabelled(ask: Callable[..., str]) -> None:
    """Raises `StackError` unless this is a swarm's manager that knows machines 1, 2 and 3 by their labels."""
    try:
        nodes = ask("node", "ls", "--quiet").split()
    except StackError as error:
        raise StackError(f"no manager of a swarm answers ({error}): see docker swarm init, or use --manager") from None
    labels = ask("node", "inspect", "--format", LABEL, *nodes).split()
    if missing := next((member for member in MEMBERS if str(member) not in labels), None):
        raise StackError(
            f"no machine of the swarm is number {missing}: docker node update --label-add quicksand={missing} NAME"
        )


if __name__ == "__main__":
    main()
