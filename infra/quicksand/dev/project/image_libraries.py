"""Installs an image's libraries from `uv.lock` during `docker build`. Usage: `export|install [SERVICE]`.

`export` prints the libraries from PyPI, which pip installs in a layer that stays cached. `install` adds the rest: the
project's shared packages, and libraries from another index. Without SERVICE, both steps select the tools' libraries.
"""

import py_compile
import sys
from importlib.util import cache_from_source
from pathlib import Path

from quicksand.base import uv, workspace
from quicksand.base.checkout import CHECKOUT
from quicksand.base.errors import StackError

TARGET = Path("/opt/venv")


def main(step: str, service: str = "") -> None:
    local = {package.path: package.name for package in workspace.packages() if package.path}
    folder = f"services/{service}"
    # Do not install Quicksand or the services as packages, because the Dockerfiles copy their code.
    without = [name for path, name in local.items() if path == "." or path.startswith(f"{workspace.PINNED}/")]
    if not service:
        selection = []
        services = (each for each in workspace.packages() if each.path.startswith("services/"))
        without += ["pip", "uv", *(each.name for each in services if not (each.is_shared and each.modules()))]
    elif folder in local:
        selection = [f"--package={local[folder]}"]
        without.append(local[folder])
    elif (CHECKOUT / folder / "pyproject.toml").exists():
        raise StackError(f"uv.lock lacks {folder}: run quicksand generate")
    else:
        selection = ["--package=quicksand-chassis", "--all-extras"]
    selection.append("--no-default-groups")
    if step == "export":
        print(uv.export(*selection, without=without), end="")
    else:
        options = ("--no-editable", "--no-cache", f"--python={TARGET}/bin/python")
        uv.sync(*selection, *options, without=without, into=TARGET)
        _compile_added()


def _compile_added() -> None:
    """Compile new modules without timestamps, so that equal code gives an identical image layer."""
    for file in map(str, TARGET.glob("lib/**/*.py")):
        if not Path(cache_from_source(file)).exists():
            py_compile.compile(file, quiet=2, invalidation_mode=py_compile.PycInvalidationMode.UNCHECKED_HASH)


if __name__ == "__main__":
    try:
        main(*sys.argv[1:])
    except StackError as error:
        sys.exit(str(error))
