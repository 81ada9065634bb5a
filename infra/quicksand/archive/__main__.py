"""`python -m quicksand.archive COMMAND`, on a Postgres node. People use `quicksand backup` and `quicksand restore`."""

import argparse
import json
import os
import sys
from dataclasses import asdict
from subprocess import CalledProcessError

from quicksand.archive import keeper, node, recovery, store
from quicksand.archive.node import ArchiveError


def _show() -> None:
    leading = node.leading()
    backups = [asdict(backup) for backup in store.backups()]
    print(json.dumps({"timeline": leading.timeline if leading else 0, "backups": backups}))


def _recover() -> None:
    asked = json.load(sys.stdin)
    recovery.recover(store.Backup(**asked.pop("backup")), **asked)


COMMANDS = {
    "keep": lambda: keeper.keep(os.environ["BACKUP_METRICS"]),
    "show": _show,
    "take": store.take,
    "take-full": lambda: store.take(full=True),
    "flush": store.flush,
    "recover": _recover,
    "export": recovery.export,
    "receive": recovery.receive,
    "succeed": recovery.succeed,
    "retire": recovery.retire,
}


def main() -> None:
    """Exit status 1, and one sentence, where it cannot be done."""
    parser = argparse.ArgumentParser(prog="python -m quicksand.archive", description=__doc__)
    parser.add_argument("command", choices=COMMANDS)
    try:
        COMMANDS[parser.parse_args().command]()
    except (ArchiveError, OSError, CalledProcessError) as error:
        sys.exit(str(error))


if __name__ == "__main__":
    main()
