"""A port that a test has picked for a server stays free until that server binds it."""

import subprocess
import sys

from simulator.testing import free_port

PORTS = 400  # of so many that the kernel picks, some are the same


def test_no_port_is_handed_out_twice_in_one_process_or_in_two():
    program = f"from simulator.testing import free_port; print(*(free_port() for _ in range({PORTS})))"
    ours = [free_port() for _ in range(PORTS)]
    theirs = map(int, subprocess.check_output([sys.executable, "-c", program]).split())
    assert len({*ours, *theirs}) == 2 * PORTS
    assert min(ours) > 60_999  # Linux's last ephemeral port, by default
