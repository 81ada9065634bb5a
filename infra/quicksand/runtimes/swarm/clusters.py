"""Three of everything that must not be lost, in Compose's own terms: what is one there is a cluster of three here.

RabbitMQ, etcd and Postgres need a majority to go on, so that two of three machines must be there.
"""

import json
from typing import Any

from quicksand.base.checkout import CHECKOUT, KIT
from quicksand.base.errors import StackError

Row = dict[str, Any]

MEMBERS = (1, 2, 3)
PAIR = "postgres-1:5432,postgres-2:5432"
CLUSTERS = ("etcd", "rabbitmq", "postgres")  # by the beginning of their members' names
POSTGRES_MEMORY = "1536m"  # each service has two instances at least, so there are twice as many connections
PEERS = {f"etcd-{member}": f"https://etcd-{member}:2381" for member in MEMBERS}
# One key and one certificate for all members of etcd, and for Patroni, who is its only client.
KEY, CERTIFICATE = "/run/secrets/etcd_key", "/run/secrets/etcd_certificate"
PROOFS = [{"source": f"etcd-{each}", "target": f"etcd_{each}"} for each in ("key", "certificate")]


def refuse_project() -> None:
    """Raises `StackError` in a project made by `quicksand init`, for which no stack file is generated."""
    if KIT != CHECKOUT:
        raise StackError("Swarm runs only Quicksand's own example, not a project of yours: use RUNTIME=compose")


def in_threes(services: Row) -> Row:
    """Compose's services, with three members of each cluster."""
    found: Row = _named(services, PAIR, ",".join(f"postgres-{member}:5432" for member in MEMBERS))
    etcd, rabbitmq = found.pop("etcd"), found.pop("rabbitmq")
    found["topology"] = _topology(found["topology"])
    for name in ("postgres", "postgres-exporter"):
        found[f"{name}-3"] = _named(found[f"{name}-2"], "postgres-2", "postgres-3")
    for member in MEMBERS:
        found[f"postgres-{member}"] = _postgres(found[f"postgres-{member}"])
        found[f"etcd-{member}"] = _etcd(etcd, f"etcd-{member}")
        found[f"rabbitmq-{member}"] = _rabbitmq(rabbitmq, f"rabbitmq-{member}")
    return found


def is_member(name: str) -> bool:
    """Whether this service is one of a cluster: `postgres-3` is, `postgres-exporter-3` is not."""
    cluster, _, number = name.rpartition("-")
    return cluster in CLUSTERS and number.isdigit()


def _named(part: Any, old: str, new: str) -> Any:
    return json.loads(json.dumps(part).replace(old, new))


def _postgres(one: Row) -> Row:
    """Its Patroni finds the leader's key in any member of etcd, with which it proves who it is."""
    etcd = {
        "PATRONI_ETCD3_HOSTS": ",".join(f"{name}:2379" for name in PEERS),
        "PATRONI_ETCD3_PROTOCOL": "https",
        "PATRONI_ETCD3_CACERT": CERTIFICATE,
        "PATRONI_ETCD3_CERT": CERTIFICATE,
        "PATRONI_ETCD3_KEY": KEY,
    }
    return one | {
        "environment": one["environment"] | etcd | {"POSTGRES_BOOTSTRAP_ON_PROMOTE": "1"},  # for added extensions
        "secrets": one["secrets"] + PROOFS,
        "mem_limit": POSTGRES_MEMORY,
    }


def _etcd(one: Row, name: str) -> Row:
    """Who has no certificate is refused, by the port for clients and by that for members."""
    addresses = {
        "ETCD_NAME": name,
        "ETCD_DATA_DIR": "/var/lib/etcd",
        "ETCD_LISTEN_CLIENT_URLS": "https://0.0.0.0:2379",
        "ETCD_ADVERTISE_CLIENT_URLS": f"https://{name}:2379",
        "ETCD_LISTEN_PEER_URLS": "https://0.0.0.0:2381",
        "ETCD_INITIAL_ADVERTISE_PEER_URLS": PEERS[name],
        "ETCD_INITIAL_CLUSTER": ",".join(f"{peer}={url}" for peer, url in PEERS.items()),
        "PLAIN_PEERS": "http://0.0.0.0:2380",
    }
    tls = {
        f"ETCD_{port}{variable}": value
        for port in ("", "PEER_")
        for variable, value in {
            "CERT_FILE": CERTIFICATE,
            "KEY_FILE": KEY,
            "TRUSTED_CA_FILE": CERTIFICATE,
            "CLIENT_CERT_AUTH": "true",
        }.items()
    }
    # A member would look up all names of a certificate to see whether the other's address is among them. The name of a
    # machine that is lost takes seconds.
    tls["ETCD_EXPERIMENTAL_PEER_SKIP_CLIENT_SAN_VERIFICATION"] = "true"
    client = {
        "ETCDCTL_API": "3",
        "ETCDCTL_ENDPOINTS": "https://localhost:2379",
        "ETCDCTL_CACERT": CERTIFICATE,
        "ETCDCTL_CERT": CERTIFICATE,
        "ETCDCTL_KEY": KEY,
    }
    return one | {
        "hostname": name,
        "entrypoint": ["bash", "/start-etcd"],
        "command": [word for word in one["command"] if not word.startswith(("--data-dir", "--listen", "--advertise"))],
        "environment": addresses | tls | client,
        "volumes": [f"{name}-data:/var/lib/etcd", "./infra/swarm/start-etcd:/start-etcd:ro"],
        "secrets": PROOFS,
    }


def _topology(one: Row) -> Row:
    """It waits for all brokers, and has new users as these have them."""
    found: Row = _named(one, "/rendered/users.json", "/run/secrets/users.json")
    return found | {
        "command": [*found["command"], "--brokers", str(len(MEMBERS))],
        "volumes": [volume for volume in found["volumes"] if "rendered" not in volume],
        "secrets": [*found["secrets"], {"source": "broker-users", "target": "users.json"}],
    }


def _rabbitmq(one: Row, name: str) -> Row:
    """The others know it by its name, and it is one of the machines behind `rabbitmq`.

    Its users come as a secret, as no job can write into the volumes of three machines. Erlang reads the cluster's
    cookie in its HOME.
    """
    volumes = [volume for volume in one["volumes"] if "rendered" not in json.dumps(volume)]
    volumes = _named(volumes, "infra/rabbitmq/compose.conf", "infra/swarm/rabbitmq.conf")
    volumes += [
        "./infra/rabbitmq/cluster.conf:/etc/quicksand/30-cluster.conf:ro",
        "./infra/swarm/start-broker:/start-broker:ro",
    ]
    passwords = {"broker-users": "users.json", "broker-cookie": ".erlang.cookie"}
    return one | {
        "hostname": name,
        "command": ["bash", "/start-broker"],
        "environment": one["environment"] | {"HOME": "/run/secrets", "RABBITMQ_NODENAME": f"rabbit@{name}"},
        "volumes": _named(volumes, "rabbitmq-data", f"{name}-data"),
        "networks": {"broker": {"aliases": ["rabbitmq"]}},
        "secrets": one["secrets"] + [{"source": source, "target": target} for source, target in passwords.items()],
    }
