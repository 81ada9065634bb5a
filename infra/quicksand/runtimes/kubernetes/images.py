"""Builds the project's images, and pushes them to a registry or loads them into the lab (the local test cluster)."""

import os

import yaml

from quicksand.base.checkout import CHECKOUT
from quicksand.base.errors import StackError
from quicksand.base.services import ROOM, SERVICES
from quicksand.base.simulators import SIMULATORS
from quicksand.runtimes import docker
from quicksand.runtimes.docker import building, pulling
from quicksand.runtimes.docker import images as sets
from quicksand.runtimes.kubernetes import lab
from quicksand.runtimes.kubernetes.chart_files import CHART
from quicksand.runtimes.kubernetes.cluster import Cluster, Row
from quicksand.stack import Report

LOCAL = "local"  # the value of --registry for a cluster that shares this host's Docker engine and its images
# Maps each image's name to the Compose service that builds the image.
BUILT = {name: name for name in (*SERVICES, ROOM, "tools")} | {"postgres": "postgres-1"}
BUILT |= {one.name: one.container for one in SIMULATORS.values() if one.built}
UNUSED = {"python", "postgres", "debian", "tempo"}  # the images in .env that the chart does not run
BASES = ("IMAGE_PYTHON", "IMAGE_POSTGRES")  # the variables of the images that these are built from
ARCHITECTURE = "kubernetes.io/arch"
TRANSFER_SECONDS = 1800.0


def require_registry(cluster: Cluster, registry: str) -> None:
    if not (registry or cluster.is_lab):
        raise StackError(
            f"the cluster '{cluster.context}' needs a registry for the images: add --registry registry.example/team, or"
            f" --registry {LOCAL} if it uses this machine's Docker engine"
        )


def provide(stack: str, cluster: Cluster, registry: str, report: Report, values: Row | None = None) -> Row:
    """Build the images, and push or load them. Returns the chart's values that name them. Raises `StackError`.

    A tag is the image's id, so only pods whose image has changed are replaced. `values` are the user's Helm values.
    """
    chosen = sets.choose()
    others = _third_party(chosen)
    bases = [chosen.effective[name] for name in BASES]
    pulling.pull([*bases, *others.values()] if cluster.is_lab else bases, report)  # only the lab cannot pull by itself
    _build(stack, chosen, report)
    pushes = not cluster.is_lab and registry != LOCAL
    if pushes:
        built = docker.run("image", "inspect", "--format", "{{.Architecture}}", f"{stack}-tools").strip()
        check_architecture(cluster, built, values or {}, report)
    prefix = f"{registry}/{stack}-" if pushes else f"{stack}-"
    tags = {name: _id(f"{stack}-{name}") for name in BUILT}
    copies = {f"{prefix}{name}:{tag}": f"{stack}-{name}" for name, tag in tags.items()}
    if cluster.is_lab:
        copies |= {sets.tagged(image): image for image in others.values() if "@" in image}
        others = {name: sets.tagged(image) for name, image in others.items()}
    elif pushes and chosen.files != sets.SETS["official"].files:  # also push the images that infra/offline built
        moved = {name: f"{prefix}{name}:{_id(image)}" for name, image in others.items()}
        copies |= {moved[name]: image for name, image in others.items()}
        others = moved
    for copy, image in copies.items():
        docker.run("tag", image, copy)
    if cluster.is_lab:
        lab.load_images([*copies, *others.values()], report)
    elif pushes:
        report(f"pushing {len(copies)} images to {registry}")
        for copy in copies:
            docker.run("push", "--quiet", copy, timeout_seconds=TRANSFER_SECONDS)
    if cluster.is_lab or pushes:  # remove the new tags, or every build's images would pile up in the engine
        docker.combined_output("image", "rm", "--no-prune", *(copy for copy in copies if copy.startswith(prefix)))
    return {"image": {"prefix": prefix, "tags": tags}, "images": others, "grafana": {"enabled": "grafana" in others}}


def check_architecture(cluster: Cluster, built: str, values: Row, report: Report) -> None:
    """Raise `StackError` if no node can run images of this architecture, and warn if only some can."""
    selector = (values.get("pod") or {}).get("nodeSelector") or {}
    if ARCHITECTURE in selector:  # trust the selector: an autoscaler may not have created such a node yet
        found = {selector[ARCHITECTURE]}
    else:
        try:
            nodes = cluster.get("nodes")
        except StackError:  # an account may be limited to its namespace
            report(f"the nodes cannot be listed: make sure that they can run images for {built}")
            return
        labels = [node["metadata"].get("labels", {}) for node in nodes]
        found = {each.get(ARCHITECTURE, built) for each in labels if selector.items() <= each.items()}
    if found and built not in found:
        raise StackError(
            f"the images are built for {built}, and the nodes of '{cluster.context}' are {', '.join(sorted(found))}:"
            f" set DOCKER_DEFAULT_PLATFORM=linux/{min(found)}, or build on such a host"
        )
    if found - {built}:
        report(f"some nodes cannot run images for {built}: add {ARCHITECTURE}: {built} to pod.nodeSelector")


def _build(stack: str, chosen: sets.Images, report: Report) -> None:
    building.check_secrets()
    environment = {**os.environ, **building.variables(), "COMPOSE_PROJECT_NAME": stack}
    report(f"building the images, on {chosen.where}")
    args = ("compose", *chosen.options, "--profile=*", "build", "--quiet", *BUILT.values())
    if docker.show(*args, environment=environment):
        raise StackError("the images could not be built: see above")


def _third_party(chosen: sets.Images) -> dict[str, str]:
    """Return the third-party images by their names in the chart. Grafana is included only if its profile is on."""
    variables = chosen.effective
    known = yaml.safe_load((CHECKOUT / CHART / "files" / "project.yaml").read_bytes())["images"].keys() - UNUSED
    if "grafana" not in variables.get("COMPOSE_PROFILES", "").split(","):
        known -= {"grafana"}
    return {name: variables[f"IMAGE_{name.upper()}"] for name in sorted(known)}


def _id(image: str) -> str:
    return docker.run("image", "inspect", "--format", "{{.Id}}", image).strip().removeprefix("sha256:")[:12]
