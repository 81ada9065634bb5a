"""`quicksand swarm deploy <registry>`: the stack on your Swarm cluster. See docs/how-to/docker-swarm.md."""

import os
import sys
from collections.abc import Callable
from functools import partial
from pathlib import Path

from quicksand.base.parser import Parser
from quicksand.base.passwords import FILES, POSTGRES_ROLES
from quicksand.base.ports import parse_base
from quicksand.runtimes import docker
from quicksand.runtimes.docker import engine, preflight
from quicksand.runtimes.swarm import encryption, images
from quicksand.runtimes.swarm.clusters import MEMBERS, require_example_project
from quicksand.runtimes.swarm.deploy import deploy, environments, image_references, name_of
from quicksand.runtimes.swarm.own import ExternalSwarmStack
from quicksand.stack import DEFAULT_STACK, StackError, lock, risks

LABEL = '{{index .Spec.Labels "quicksand"}}'
MOUNTED = "{{range .Spec.TaskTemplate.ContainerSpec.Secrets}}{{.SecretName}} {{end}}"
PORTS = "{{(index .Spec.EndpointSpec.Ports 0).PublishedPort}}"


def main() -> None:
    parser = Parser(
        prog="quicksand swarm deploy",
        description="Deploy or update the stack on a Swarm cluster.",
    )
    parser.add_argument("registry", help="the image registry, such as registry.example/quicksand")
    parser.add_argument("--manager", default="", help="a manager node, such as ssh://root@10.0.0.1 (this host)")
    parser.add_argument("--stack", default=os.environ.get("STACK") or DEFAULT_STACK, help="stack name (env STACK)")
    parser.add_argument("--encrypted", action="store_true", help="encrypt the overlay networks")
    arguments = parser.parse_args()
    try:
        with lock.held(ExternalSwarmStack(arguments.stack, [arguments.manager], print)):
            _deploy(arguments.stack, arguments.registry, arguments.manager, encrypted=arguments.encrypted)
    except StackError as error:
        sys.exit(str(error))


def _deploy(name: str, registry: str, manager: str, *, encrypted: bool) -> None:
    require_example_project()
    require_production()
    engine.check_requirements()
    preflight.check_secrets(secrets := preflight.secrets_directory(), (*preflight.SECRETS, *preflight.ETCD))
    run_docker = docker.at(manager)
    check_node_labels(run_docker)
    check_passwords(name, run_docker, secrets)
    port = os.environ.get("EDGE_PORT") or edge_port(name, run_docker)  # the only published port; may be 443
    certificate = encryption.certificate(secrets)
    encrypted = encryption.networks_are_encrypted(name, run_docker, wanted=encrypted)
    risks.require_chosen(environments(), unencrypted=[] if encrypted else ["deploy with --encrypted"])
    variables = images.build(
        name, parse_base(os.environ.get("BASE_PORT")), image_references(), partial(print, flush=True)
    )
    variables["EDGE_PORT"] = port or variables["EDGE_PORT"]
    print("the images are built", flush=True)
    pushed = {key: images.push(image, registry) for key, image in images.named(image_references(), variables).items()}
    print(f"the images are pushed to {registry}", flush=True)
    deploy(
        name,
        secrets=secrets,
        ports={},
        images=pushed,
        variables=variables,
        docker=run_docker,
        certificate=certificate,
        encrypted=encrypted,
    )
    place = f"{'https' if certificate else 'http'}://NODE:{variables['EDGE_PORT']}"
    print(f"'{name}' starts; each node's edge responds at {place}: see docker stack ps {name}")


def require_production() -> None:
    """Raise `StackError` unless ENVIRONMENT=production, because the edges listen on the hosts' public addresses."""
    if (environment := preflight.environment()) != preflight.PRODUCTION:
        raise StackError(
            f"ENVIRONMENT={environment} is for a host that only you can reach: export ENVIRONMENT=production and"
            " SECRETS=~/quicksand-secrets (quicksand secrets ~/quicksand-secrets makes them), then deploy again"
        )


def check_node_labels(run_docker: Callable[..., str]) -> None:
    """Raise `StackError` unless a Swarm manager responds, and nodes have the labels `quicksand=1`, `=2` and `=3`."""
    try:
        nodes = run_docker("node", "ls", "--quiet").split()
    except StackError as error:
        raise StackError(f"no Swarm manager responds ({error}): see docker swarm init, or use --manager") from None
    labels = run_docker("node", "inspect", "--format", LABEL, *nodes).split()
    if missing := next((member for member in MEMBERS if str(member) not in labels), None):
        raise StackError(
            f"no Swarm node has the number {missing}: docker node update --label-add quicksand={missing} NAME"
        )


def check_passwords(name: str, run_docker: Callable[..., str], secrets: Path) -> None:
    """Raise `StackError` if the stack runs with other database passwords than those in `secrets`."""
    used = _of_service(f"{name}_postgres-1", run_docker, MOUNTED).split()
    for role in POSTGRES_ROLES:
        key = f"postgres-{role}"
        wanted = name_of(name, key, (secrets / FILES[role]).read_bytes())
        if wanted not in used and any(each.endswith(f"_{key}") for each in used):
            raise StackError(
                f"'{name}' runs with a different {FILES[role]} than {secrets} has: set SECRETS to the directory that it"
                " runs with, or repeat a rotation that was interrupted, or see docs/how-to/secrets.md"
            )


def edge_port(name: str, run_docker: Callable[..., str]) -> str:
    """Return the port that the stack's edges publish, or an empty string if the stack is not running."""
    return _of_service(f"{name}_edge", run_docker, PORTS).strip()


def _of_service(service: str, run_docker: Callable[..., str], template: str) -> str:
    """Inspect a Swarm service with this Go template. Returns an empty string if the service does not exist."""
    there = service in run_docker("service", "ls", "--format", "{{.Name}}").split()
    return run_docker("service", "inspect", "--format", template, service) if there else ""


if __name__ == "__main__":
    main()
