"""Where the repository is, and the Python environment that its tools run in.

It is a clone, or the copy that an installed `quicksand` has unpacked (infra/launcher.py).
"""

import sys
from pathlib import Path

CHECKOUT = Path(__file__).resolve().parents[2]
INFRA = CHECKOUT / "infra"
VENV = CHECKOUT / ".venv"
PYTHON = VENV / ("Scripts/python.exe" if sys.platform == "win32" else "bin/python")
UNPACKED = CHECKOUT / ".unpacked"  # a clone has no such file
