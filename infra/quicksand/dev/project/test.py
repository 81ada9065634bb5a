"""`quicksand test [ARGUMENT ..]`: install the servers that tests start, and run pytest with these arguments."""

import os
import subprocess
import sys

from quicksand.base.checkout import KIT, PYTHON
from quicksand.base.parser import Parser


def main() -> None:
    if {"--help", "-h"} & {*sys.argv}:
        Parser(description=__doc__).parse_args(["--help"])
    if status := subprocess.run([KIT / "infra" / "native" / "bootstrap"], check=False).returncode:  # noqa: S603  our own script
        sys.exit(status)
    os.execv(PYTHON, [str(PYTHON), "-m", "pytest", *sys.argv[1:]])  # noqa: S606  needs no shell


if __name__ == "__main__":
    main()
