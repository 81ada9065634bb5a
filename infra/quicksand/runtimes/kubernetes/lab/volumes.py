"""Provides the local test cluster's default StorageClass and its volumes, which are directories on the nodes."""

import shutil
from pathlib import Path

from quicksand.base.errors import StackError
from quicksand.base.waiting import until
from quicksand.runtimes.kubernetes.lab import api, host
from quicksand.runtimes.kubernetes.lab.layout import NODES, directory

STORAGE_CLASS = "local"
PER_NODE = 16
CAPACITY = "100Gi"  # the largest claim that can bind; actual disk use is not limited
VOLUMES = {f"{node}-{number}": (node, number) for node in NODES for number in range(1, PER_NODE + 1)}
COLLECTION = "/api/v1/persistentvolumes"
AVAILABLE_SECONDS = 60.0


def provide() -> None:
    """Create the class and the volumes that are missing."""
    api.create(
        "/apis/storage.k8s.io/v1/storageclasses",
        STORAGE_CLASS,
        metadata={"name": STORAGE_CLASS, "annotations": {"storageclass.kubernetes.io/is-default-class": "true"}},
        provisioner="kubernetes.io/no-provisioner",
        volumeBindingMode="WaitForFirstConsumer",
    )
    for name in VOLUMES.keys() - _phases().keys():
        node, number = VOLUMES[name]
        _empty(name)
        on_node = {"key": "kubernetes.io/hostname", "operator": "In", "values": [node]}
        spec = {
            "storageClassName": STORAGE_CLASS,
            "capacity": {"storage": CAPACITY},
            "accessModes": ["ReadWriteOnce"],
            "local": {"path": f"/var/lib/volumes/{number}"},
            "nodeAffinity": {"required": {"nodeSelectorTerms": [{"matchExpressions": [on_node]}]}},
        }
        api.create(COLLECTION, name, spec=spec)


def recycle() -> None:
    """Empty the volumes whose claims are deleted, and wait until they are available again."""
    with host.locked("volumes"):
        # List the volumes before the claims, so that a claim created between the two requests does not look deleted.
        owners = {
            each["metadata"]["name"]: each["spec"].get("claimRef", {}).get("uid") for each in api.items(COLLECTION)
        }
        claims = {each["metadata"]["uid"] for each in api.items("/api/v1/persistentvolumeclaims")}
        released = [name for name in VOLUMES if owners.get(name) and owners[name] not in claims]
        for name in released:
            _empty(name)
            api.patch(f"{COLLECTION}/{name}", {"spec": {"claimRef": None}})
        if released and not until(lambda: "Released" not in map(_phases().get, released), AVAILABLE_SECONDS):
            raise StackError("the lab's released volumes did not become available: see kubectl get persistentvolumes")


def _phases() -> dict[str, str]:
    return {each["metadata"]["name"]: each["status"].get("phase", "") for each in api.items(COLLECTION)}


def _empty(name: str) -> None:
    """Recreate a volume's directory, which also resets the group and mode that a pod's `fsGroup` has set."""
    node, number = VOLUMES[name]
    path = Path(directory(node), "lib", "volumes", str(number))
    if path.exists():
        shutil.rmtree(path)
    path.mkdir(parents=True)
    path.chmod(0o755)
