"""The migration job's part in a rollout: it compares the code's contracts with those that it last recorded.

The job rejects a breaking change before it migrates, however the service is deployed. It also records the fields that
the new version reads in addition, so that an older instance lets such payloads wait (`chassis.messaging.new_fields`).
"""

import os
from collections.abc import Iterator

from sqlalchemy import Connection, text

from chassis.contracts import rules
from chassis.contracts.reading import paths
from chassis.contracts.snapshot import ACCEPT, Snapshot

HAS_TABLES = text("SELECT to_regclass('chassis_contracts') IS NOT NULL")
LATEST = text("SELECT snapshot FROM chassis_contracts ORDER BY deployed_at DESC LIMIT 1")
# A restore adds the row 'restored', which stands for whatever version is deployed then.
WAS_DEPLOYED = text("SELECT true FROM chassis_contracts WHERE digest IN (:digest, 'restored')")
RECORD = text("""
    WITH replaced AS (DELETE FROM chassis_contracts WHERE digest = 'restored')
    INSERT INTO chassis_contracts VALUES (:digest, :snapshot, clock_timestamp())
    ON CONFLICT (digest) DO UPDATE SET snapshot = excluded.snapshot, deployed_at = excluded.deployed_at
""")
ADD_FIELDS = text("INSERT INTO chassis_new_fields SELECT unnest(CAST(:fields AS text[])) ON CONFLICT DO NOTHING")
KEEP_FIELDS = text("DELETE FROM chassis_new_fields WHERE field <> ALL(CAST(:fields AS text[]))")
# A row beside announced fields, until `record` deletes it. So `up` does not skip the job that would withdraw them.
UNFINISHED = "unfinished"
OF_WRITER = (rules.Rule.CURRENT, rules.Rule.DEFAULTED)  # the rules that need no earlier version of another service


class BreakingChangeError(Exception):
    """The code would misread stored payloads, or those of another service. Nothing was changed."""


def announce(connection: Connection, service: str, code: Snapshot, *, beside_old: bool = False) -> None:
    """Check the code's contracts, and record its new fields. Raises `BreakingChangeError`.

    With `beside_old`, the previous version must also be able to read the new payloads. A version that was deployed
    before always passes, so that nothing blocks a rollback, and so does the first one after a restore.
    """
    if (old := _latest(connection)) is None:
        return
    if not connection.scalar(WAS_DEPLOYED, {"digest": code.digest(service)}):
        _check(service, old, code, beside_old=beside_old)
    known = {*_fields(service, old), *_fields(service, old, written=True)}
    payloads = {name: code.payloads[name] for name in code.payloads.keys() & old.own(service).keys()}
    gained = [field for field in _fields(service, Snapshot(payloads=payloads)) if field not in known]
    connection.execute(ADD_FIELDS, {"fields": [*gained, UNFINISHED] if gained else []})


def record(connection: Connection, service: str, code: Snapshot) -> None:
    """Record these contracts as the deployed ones. After a rollback, payloads no longer wait for the newer version."""
    snapshot = code.with_history(filter(None, [_latest(connection)]))
    connection.execute(RECORD, {"digest": code.digest(service), "snapshot": snapshot.dump()})
    connection.execute(KEEP_FIELDS, {"fields": [*_fields(service, code)]})


def _latest(connection: Connection) -> Snapshot | None:
    return Snapshot.parse(connection.scalar(LATEST) or "") if connection.scalar(HAS_TABLES) else None


def _check(service: str, old: Snapshot, code: Snapshot, *, beside_old: bool) -> None:
    """Reject only what this service has changed. Its record of the others is as old as its own last job."""
    before, now = old.own(service), code.own(service)
    accept = os.environ.get(ACCEPT, "").replace(",", " ").split()
    breaks = [
        each
        for each in rules.breaks(old, rules.unaccepted(old, code, accept))
        if before.get(each.name) != now.get(each.name)
        and (each.reader == service or (each.writer == service and each.rule in OF_WRITER))
        and (beside_old or each.rule is not rules.Rule.FORWARD)
    ]
    if names := sorted({each.name for each in breaks}):
        options, listed = " ".join(f"--accept {name}" for name in names), ",".join(names)
        acceptance = (
            f"quicksand up {options}; with docker compose, {ACCEPT}={listed};"
            f" with helm, --set 'migrations.accept={{{listed}}}'\n"
            "if other services have changed since the last quicksand generate, run that first"
        )
        raise BreakingChangeError(rules.explain(breaks, "deployed", "the guide to changing events", acceptance))


def _fields(service: str, snapshot: Snapshot, *, written: bool = False) -> Iterator[str]:
    """Yield `NAME PATH` for each field that the service reads, or with `written` that it is sent."""
    for name, payload in snapshot.payloads.items():
        if reader := payload.readers.get(service):
            own_name = name if payload.kind == "event" else name.removeprefix(f"{service}.")
            yield from (f"{own_name} {path}" for path in paths((payload.writes or {}) if written else reader))
