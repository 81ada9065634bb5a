"""What `swarm deploy` and the labs do with a pulled image, of which containerd's store has only one platform."""

import shlex
import sys

import pytest

from quicksand.runtimes.docker import images
from slow_registry.host import new_host

pytestmark = pytest.mark.long

PUSH = """
import sys
from quicksand.runtimes.docker import pulling
from quicksand.runtimes.swarm import images
pulling.pull([sys.argv[1]], print)
print(images.push(sys.argv[1], "127.0.0.1:5000/shop"))
"""


def test_a_pulled_image_can_be_pushed_and_saved(registry, newest_engine):
    image = images.SETS["official"].variables["IMAGE_HAPROXY"]
    with new_host(registry, newest_engine) as host:
        host.run("setsid --fork infra/offline/registry 5000 ../own-registry > /dev/null 2>&1")
        host.run("curl --silent --retry 60 --retry-delay 1 --retry-connrefused 127.0.0.1:5000/v2/")
        pushed = host.run(shlex.join([sys.executable, "-c", PUSH, image])).splitlines()[-1]
        host.run(f"docker save --output ../saved {image} && docker image rm {image} {pushed}")

        assert "HAProxy version" in host.run(f"docker run --rm {pushed} haproxy -v")
        host.run(f"docker image rm {pushed} && docker load --input ../saved")
        assert "HAProxy version" in host.run(f"docker run --rm --pull never {image} haproxy -v")
