"""Delivers rotated secrets to running pods. No pod is replaced, because the kubelet updates a mounted Secret."""

import time
from collections.abc import Callable, Collection, Mapping
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from hashlib import sha256

from quicksand.base.errors import StackError
from quicksand.base.waiting import until
from quicksand.runtimes.kubernetes import secret
from quicksand.runtimes.kubernetes.cluster import Cluster
from quicksand.runtimes.kubernetes.components import Components
from quicksand.runtimes.kubernetes.release import Pod, Release

SYNC_SECONDS = 300.0  # the kubelet syncs once a minute, and may serve a cached Secret for another minute


def publish(cluster: Cluster, read: Callable[[], Release], name: str, data: Mapping[str, bytes]) -> None:
    """Update the Secret, and return when every running pod has the new files. Raises `StackError`."""
    cluster.apply(secret.manifest(name, data), manager="quicksand-rotate")
    behind = {pod.name for pod in read().pods if pod.container_id and _files(pod, name, data)}

    def is_current(pod: Pod) -> bool:
        files = _files(pod, name, data)
        with suppress(StackError):
            sums = Components(cluster, read).execute(pod, "sha256sum", *files).split()[::2]
            return sums == [sha256(content).hexdigest() for content in files.values()]
        return False

    def all_current() -> bool:
        pods = [pod for pod in read().pods if pod.name in behind and pod.container_id]
        with suppress(StackError):  # changing a pod makes the kubelet sync it at once
            cluster.run("annotate", "--overwrite", "pods", *behind, f"quicksand/secrets-changed={time.time()}")
        with ThreadPoolExecutor(2) as pool:
            left = [pod.name for pod, current in zip(pods, pool.map(is_current, pods), strict=True) if not current]
        behind.intersection_update(left)
        return not behind

    if not until(all_current, SYNC_SECONDS, poll_seconds=1):
        raise StackError(
            f"{', '.join(sorted(behind))} did not get the new secrets: see quicksand status, and repeat the command"
        )


def restart_exporters(cluster: Cluster, release: Release, kinds: Collection[str]) -> None:
    """Restart the exporter sidecars, which read their password only at startup. The main containers keep running."""
    for pod in release.pods:
        if pod.workload in kinds and any(each["name"] == "exporter" for each in pod.row["spec"]["containers"]):
            with suppress(StackError):  # `kubectl exec` may fail, because the command kills its own container
                cluster.run("exec", pod.name, "--container=exporter", "--", "sh", "-c", "kill 1")


def _files(pod: Pod, name: str, data: Mapping[str, bytes]) -> dict[str, bytes]:
    """Return the expected content of the Secret's files in the pod's main container, by path."""
    mounts = {each["name"]: each["mountPath"] for each in pod.container.get("volumeMounts", [])}
    return {
        f"{mounts[volume['name']]}/{item['path']}": data[item["key"]]
        for volume in pod.row["spec"].get("volumes", [])
        for source in volume.get("projected", {}).get("sources") or [volume]
        if volume["name"] in mounts and name in map(source.get("secret", {}).get, ("name", "secretName"))
        for item in source["secret"].get("items", [])
        if item["key"] in data
    }
