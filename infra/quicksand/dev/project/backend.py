"""The build backend (PEP 517, PEP 660) of a project's `quicksand-chassis`, in `infra/packages/chassis`.

A fresh clone of a project contains no code of Quicksand. When uv builds this workspace member, the backend installs
the version that `quicksand.lock` pins into `.quicksand`. The editable wheel puts that directory on `sys.path`.
"""

import base64
import hashlib
import runpy
import tomllib
import zipfile
from pathlib import Path

MEMBER = Path(__file__).resolve().parent
PROJECT = MEMBER.parents[2]
LAUNCHER = PROJECT / "infra" / "launcher.py"
KIT = PROJECT / ".quicksand"
PATHS = (KIT / "services/chassis", KIT / "services/simulator", KIT / "infra", PROJECT / "loadtest", PROJECT / "tests")
ENGINES = "services/*/quicksand_*"
# A line for the .pth file: at Python's start, it reinstalls `.quicksand` if that is missing. This is needed after `git
# clean -x`, because uv then takes the wheel from its cache and does not call this backend.
RESTORE = (
    f"import os; os.path.isfile({__file__!a}) and not os.path.isdir({str(KIT)!a})"
    f" and __import__('runpy').run_path({__file__!a})['install']()"
)


def install() -> None:
    """Bring `.quicksand` to the pinned version."""
    runpy.run_path(str(LAUNCHER))["install_pinned"](PROJECT)


def build_editable(wheel_directory: str, config_settings: object = None, metadata_directory: object = None) -> str:
    """Build a wheel that makes the chassis, the tools and the command `quicksand` available."""
    install()
    simulators = sorted(file.parent for file in KIT.glob("services/*/simulator.toml"))
    engines = sorted({folder.parent for folder in KIT.glob(ENGINES)})
    paths = [*map(str, (*PATHS, *simulators, *engines))]
    # Python would read plain lines before `RESTORE` runs, and complain of each directory that is missing.
    start = f"{RESTORE}\nimport sys; sys.path += [path for path in {paths!a} if path not in sys.path]\n"
    command = "[console_scripts]\nquicksand = quicksand.__main__:main\n"
    # These paths come last, so a project's service shadows any of them with its name.
    return _wheel(wheel_directory, {"zz_quicksand.pth": start.encode()}, command)


def build_wheel(wheel_directory: str, config_settings: object = None, metadata_directory: object = None) -> str:
    """Build a wheel with the code of the chassis and the engines, without the tools, for `uv sync --no-editable`."""
    install()
    files = {
        file.relative_to(package.parent).as_posix(): file.read_bytes()
        for package in (KIT / "services/chassis/chassis", KIT / "services/simulator/simulator", *KIT.glob(ENGINES))
        for file in sorted(package.rglob("*"))
        if file.is_file() and "__pycache__" not in file.parts
    }
    return _wheel(wheel_directory, files, "")


def _wheel(directory: str, files: dict[str, bytes], entry_points: str) -> str:
    version = tomllib.loads((MEMBER / "pyproject.toml").read_text(encoding="utf-8"))["project"]["version"]
    stem = f"quicksand_chassis-{version}"
    metadata = {
        "METADATA": f"Metadata-Version: 2.1\nName: quicksand-chassis\nVersion: {version}\n",
        "WHEEL": "Wheel-Version: 1.0\nGenerator: quicksand\nRoot-Is-Purelib: true\nTag: py3-none-any\n",
        "entry_points.txt": entry_points,
    }
    files = files | {f"{stem}.dist-info/{name}": text.encode() for name, text in metadata.items()}
    wheel, record = f"{stem}-py3-none-any.whl", [f"{stem}.dist-info/RECORD,,\n"]
    with zipfile.ZipFile(Path(directory, wheel), "w") as archive:
        for name, content in files.items():
            archive.writestr(name, content)
            digest = base64.urlsafe_b64encode(hashlib.sha256(content).digest()).decode().rstrip("=")
            record.append(f"{name},sha256={digest},{len(content)}\n")
        archive.writestr(f"{stem}.dist-info/RECORD", "".join(record))
    return wheel
