"""A service's image for arm64, under QEMU: it builds, and serves in place of a native stack's instance."""

import asyncio
import os
import platform
import shutil
import subprocess
from collections.abc import Iterator
from contextlib import ExitStack
from pathlib import Path

import aiohttp
import pytest

from outside.checkout import run
from outside.shop import Shop, fresh
from outside.waiting import eventually
from quicksand.base.checkout import CHECKOUT
from quicksand.clients.tokens import Tokens
from quicksand.runtimes import docker
from quicksand.runtimes.docker import building
from quicksand.runtimes.native import NativeStack, free_base

pytestmark = [pytest.mark.long, pytest.mark.phase("no_stack")]

NAME = "quicksand-arm64"
BASE = "quicksand-today/python:forky-arm64"  # it stays, so that the next build finds its cache
PLATFORM = "--platform=linux/arm64"
RULE = Path("/usr/lib/binfmt.d/qemu-aarch64.conf")
START_SECONDS = 600.0


@pytest.fixture
def emulation(tmp_path: Path) -> Iterator[None]:
    """The kernel runs arm64 programs. A rule that this adds is removed again."""
    with ExitStack() as undo:
        if platform.machine() != "aarch64":
            assert os.geteuid() == 0, "this test registers QEMU with the kernel: run it as root"
            if not RULE.exists():
                run(CHECKOUT, "infra/native/install-packages", "qemu-user-static")
            (rules := tmp_path / "binfmt_misc").mkdir()
            run(tmp_path, "mount", "--types=binfmt_misc", "binfmt_misc", rules.name)
            undo.callback(run, tmp_path, "umount", rules.name)
            if not (rule := rules / RULE.stem).exists():
                (rules / "register").write_text(RULE.read_text().strip())
                undo.callback(rule.write_text, "-1")
        yield


def make_base(directory: Path) -> None:
    """Debian's Python 3.15. The packages are only unpacked, because their scripts would take minutes under QEMU."""
    if not shutil.which("mmdebstrap"):
        run(CHECKOUT, "infra/native/install-packages", "mmdebstrap")
    sources = subprocess.check_output([CHECKOUT / "infra/offline/debian", "sources", "forky"])
    (directory / "sources.list").write_bytes(sources)
    packages = "--include=base-files,coreutils,dash,libstdc++6,mawk,python3.15-venv"
    run(directory, "mmdebstrap", "--variant=extract", "--arch=arm64", packages, "forky", "root", "sources.list")
    for name in ("python", "python3"):
        (directory / "root/usr/bin" / name).symlink_to("python3.15")
    (directory / "root/etc/passwd").write_text("root:x:0:0::/root:/bin/sh\n")
    (certificates := directory / "root/etc/ssl/certs").mkdir(parents=True, exist_ok=True)
    shutil.copy(building.SYSTEM_BUNDLE, certificates)  # Debian's pip loads it at its start
    # QEMU's default CPU has pointer authentication, which Debian uses. Emulating it makes Python many times slower.
    (directory / "Dockerfile").write_text("FROM scratch\nCOPY . /\nENV QEMU_CPU=neoverse-n1\n")
    run(directory, "docker", "buildx", "build", PLATFORM, "--load", f"--tag={BASE}", "--file=Dockerfile", "root")


@pytest.fixture
def image(emulation: None, tmp_path: Path) -> Iterator[str]:
    """The order service's image, from the Dockerfile as it is."""
    if not docker.run("image", "ls", "--quiet", BASE).strip():
        make_base(tmp_path)
    files = building.variables()
    secrets = [
        f"--secret=id={id_},src={files[name]}"
        for id_, name in (("ca", "BUILD_CA"), ("pip", "BUILD_PIP_CONF"))
        if name in files
    ]
    arguments = (f"--build-arg=IMAGE_PYTHON={BASE}", "--build-arg=SERVICE=order", *secrets)
    options = (PLATFORM, "--load", "--file=services/Dockerfile", f"--tag={NAME}-order")
    subprocess.run(["docker", "buildx", "build", *options, *arguments, "."], cwd=CHECKOUT, check=True)
    yield f"{NAME}-order"
    docker.run("image", "rm", f"{NAME}-order")


@pytest.fixture
def emulated(image: str) -> Iterator[NativeStack]:
    """A native stack whose only instance of the order service is a container of that image."""
    stack = NativeStack(NAME, base_port=free_base())
    with ExitStack() as undo:
        undo.callback(stack.down, volumes=True)
        stack.up(replicas=1, patroni=False)
        (instance,) = stack.instances("order")
        stack.stop(instance)
        variables = {name: value for name, value in stack.variables(instance).items() if name.startswith("QS_")}
        options = ("--pull=never", f"--name={NAME}", "--network=host", "--read-only", f"--user={os.getuid()}")
        secrets = f"--volume={variables['QS_SECRETS_DIR']}:{variables['QS_SECRETS_DIR']}:ro"
        undo.callback(docker.run, "rm", "--force", NAME)
        docker.run("run", "--detach", *options, secrets, *(f"--env={k}={v}" for k, v in variables.items()), image)
        undo.callback(docker.show, "logs", "--tail=40", NAME)
        yield stack


async def test_an_image_for_arm64_confirms_an_order(emulated: NativeStack) -> None:
    assert (await asyncio.to_thread(docker.run, "exec", NAME, "uname", "-m")).strip() == "aarch64"
    async with aiohttp.ClientSession() as session:
        shop, customer = Shop(session, emulated.url("edge"), Tokens.load(emulated.name)), fresh("customer")
        await eventually(
            lambda: shop.ask("GET", "/orders", customer=customer),
            lambda response: response.status == 200,
            seconds=START_SECONDS,
            poll_seconds=1,
        )
        order = (await shop.insist(customer, {await shop.stock_up(): 1})).json()["id"]
        assert (await shop.ended(customer, order))["status"] == "confirmed"
