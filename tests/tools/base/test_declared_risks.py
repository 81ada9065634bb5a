"""A mistake in a manifest's `[risks]` is one sentence that names its repair."""

import pytest

from quicksand.base import services
from quicksand.base.checkout import CHECKOUT

MANIFEST = (CHECKOUT / "services/order/service.toml").read_text()


@pytest.mark.parametrize(
    ("right", "wrong", "message"),
    [
        ("unlimited-reservations =", '"no, limit" =', "risks must be a table of lines such as"),
        ("means =", "mean =", "risks must be a table of lines such as"),
        ("UNITS=10", "UNITS", "risks must be a table of lines such as"),
        ("UNITS=10", "UNIT=10", "cannot settle the risk unlimited-reservations: add QS_MAX_UNPAID_UNIT to pass_env"),
    ],
)
def test_a_wrong_risk_is_rejected(tmp_path, right, wrong, message):
    (tmp_path / "order").mkdir()
    (tmp_path / "order/service.toml").write_text(MANIFEST.replace(right, wrong))
    with pytest.raises(SystemExit, match=message):
        services.read(tmp_path)
