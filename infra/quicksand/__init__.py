"""The tools of the stack. It is one package, whose modules lie beside the files that they work with:

infra/quicksand       starts, stops and changes a stack, on each runtime; the control room
loadtest/quicksand    places orders, breaks things under load, and checks the books
grafana/quicksand     makes dashboards and alerts, and draws them
"""

from pathlib import Path as _Path

_ROOT = _Path(__file__).parents[2]
__path__ += [str(_ROOT / folder / "quicksand") for folder in ("loadtest", "grafana")]
__path__.append(str(_ROOT / "loadtest/quicksand/experiments"))  # for `python -m quicksand.contrast` and its neighbours
