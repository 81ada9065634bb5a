"""The lab: a Kubernetes test cluster on one host. Its control plane and three nodes each run in Linux namespaces.

The lab has no route out and pulls no image. The host reaches pod addresses, ClusterIPs and NodePorts directly.
This package can be imported on any system, but running the lab needs root. Every failure is a `StackError`.
"""

from quicksand.runtimes.kubernetes.lab.cluster import down, ready_nodes, running, up
from quicksand.runtimes.kubernetes.lab.containers import (
    container_cpu_seconds,
    container_pid,
    is_paused,
    kill_container,
    pause_container,
    resume_container,
)
from quicksand.runtimes.kubernetes.lab.images import load_images
from quicksand.runtimes.kubernetes.lab.layout import CONTEXT, KUBECONFIG, NODES, POD_NETWORK, address
from quicksand.runtimes.kubernetes.lab.machines import freeze_api_server, is_up, kill, resume_api_server, start
from quicksand.runtimes.kubernetes.lab.network import heal, is_partitioned, partition
from quicksand.runtimes.kubernetes.lab.programs import install, program
from quicksand.runtimes.kubernetes.lab.volumes import recycle

__all__ = [
    "CONTEXT",
    "KUBECONFIG",
    "NODES",
    "POD_NETWORK",
    "address",
    "container_cpu_seconds",
    "container_pid",
    "down",
    "freeze_api_server",
    "heal",
    "install",
    "is_partitioned",
    "is_paused",
    "is_up",
    "kill",
    "kill_container",
    "load_images",
    "partition",
    "pause_container",
    "program",
    "ready_nodes",
    "recycle",
    "resume_api_server",
    "resume_container",
    "running",
    "start",
    "up",
]
