"""`python -m quicksand`: the same as the command `quicksand`."""

import os
import sys

if sys.version_info < (3, 15):  # `.venv` is older than this code. The launcher finds a Python that renews it.
    _checkout = os.path.abspath(f"{__file__}/../../..").removesuffix(f"{os.sep}.quicksand")  # noqa: PTH100  keeps links
    os.execv(sys.executable, [sys.executable, f"{_checkout}/infra/launcher.py", *sys.argv[1:]])  # noqa: S606  needs no shell

from quicksand.cli.program import main

__all__ = ["main"]

if __name__ == "__main__":
    main()
