"""`python -m chassis.backfill.access SERVICE` prints a publisher's database settings as JSON, with the password."""

import importlib
import json
import sys

VARIABLE = "BACKFILL_PUBLISHERS"  # passes the printed lines to the backfill process, one line per publisher


def main() -> None:
    service = sys.argv[1]
    settings = importlib.import_module(f"{service}.settings").Settings.load().database
    print(json.dumps([service, settings.model_dump() | {"password": settings.password.get_secret_value()}]))


if __name__ == "__main__":
    main()
