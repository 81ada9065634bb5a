import os

import pytest

from outside.checkout import copied
from outside.project import made


@pytest.fixture(scope="session")
def starter(tmp_path_factory):
    return made(tmp_path_factory.mktemp("projects") / f"{os.environ.get('TEST_STACK', 'tests')}-explored")


@pytest.fixture(scope="session")
def shop(tmp_path_factory):
    with copied(tmp_path_factory.mktemp("shop")) as checkout:
        yield checkout
