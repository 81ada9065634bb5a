"""Waits until no service has a pod of an older version, not even a terminating one.

The new pods need not be ready: they may wait for the Job that runs this module. There is no timeout, and failed
requests to the API are retried.
"""

import time

from quicksand.base.errors import StackError
from quicksand.runtimes.kubernetes.in_cluster import pods
from quicksand.runtimes.kubernetes.in_cluster.api import Api, Resource

SERVICES = f"{pods.SELECTOR},app.kubernetes.io/component=service"


def unfinished(api: Api) -> list[str]:
    """The services that may still have a pod of an older template. Raises `StackError`."""
    deployments = api.list("deployments", SERVICES)
    all_pods = api.list("pods", pods.SELECTOR)
    return [one["metadata"]["name"] for one in deployments if _has_old_pods(one, pods.of_workload(one, all_pods))]


def _has_old_pods(deployment: Resource, own: list[Resource]) -> bool:
    status = deployment["status"]
    if status.get("observedGeneration", 0) < deployment["metadata"]["generation"]:
        return True
    if status.get("replicas", 0) > status.get("updatedReplicas", 0):
        return True
    # The status omits terminating pods. Treat them as old unless they share the template of a pod that stays.
    templates = {pod["metadata"]["labels"].get("pod-template-hash") for pod in own}
    return len(templates) > 1 or (bool(own) and all(map(pods.is_terminating, own)))


def wait(api: Api, interval_seconds: float = 2) -> None:
    """Return when `unfinished` is empty. Prints each new reason for waiting."""
    printed = ""
    while reason := _reason_to_wait(api):
        if reason != printed:
            print(printed := reason, flush=True)
        time.sleep(interval_seconds)


def _reason_to_wait(api: Api) -> str:
    try:
        services = unfinished(api)
    except StackError as error:
        return f"{error}; retrying"
    return f"waiting until the old pods of {', '.join(services)} are gone" if services else ""


if __name__ == "__main__":
    try:
        wait(Api.of_pod())
    except StackError as error:
        raise SystemExit(str(error)) from None
