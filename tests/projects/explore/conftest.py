import os

import pytest

from explore.delivery import build
from outside.checkout import copied, python
from outside.project import made


@pytest.fixture(scope="session")
def starter(tmp_path_factory):
    project = made(tmp_path_factory.mktemp("projects") / f"{os.environ.get('TEST_STACK', 'tests')}-explored")
    python(project, "-m", "compileall", "-q", ".quicksand/infra/quicksand", ".quicksand/services/chassis/chassis")
    return project


@pytest.fixture(scope="session")
def shop(tmp_path_factory):
    with copied(tmp_path_factory.mktemp("shop")) as checkout:
        yield checkout


@pytest.fixture(scope="session")
def delivery(tmp_path_factory):
    return build(tmp_path_factory.mktemp("projects") / "delivery")
