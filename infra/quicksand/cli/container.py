"""The entry point of `docker compose run --rm tools COMMAND`: runs `quicksand` in a container beside the stack."""

import json
import os
import socket
import sys
from collections.abc import Iterator
from contextlib import contextmanager, nullcontext

from quicksand.base.checkout import RUNS
from quicksand.base.parser import EXIT_CANNOT_RUN
from quicksand.cli import program


def main() -> None:
    arguments = sys.argv[1:]
    is_load_test = arguments[:1] in (["load"], ["drill"]) and not {"list", *program.HELP} & {*arguments}
    with _load_test_context() if is_load_test else nullcontext():
        program.main(in_container=True)


@contextmanager
def _load_test_context() -> Iterator[None]:
    """Register the load generator with Prometheus in a target file: `docker compose run` gives it no DNS name."""
    host = socket.gethostname()
    targets = RUNS / f"targets-{host}.json"
    address = f"{socket.gethostbyname(host)}:{os.environ['LOAD_METRICS_PORT']}"
    targets.write_text(json.dumps([{"targets": [address]}]))
    try:
        yield
    except SystemExit as exit_error:
        if exit_error.code != EXIT_CANNOT_RUN:
            print("to read it: docker compose run --rm tools report > report.html", file=sys.stderr)
        raise
    finally:
        targets.unlink()


if __name__ == "__main__":
    main()
