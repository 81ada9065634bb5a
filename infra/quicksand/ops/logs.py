"""Prints a stack's logs as text."""

import os
import subprocess
import sys

lazy from chassis.log_text import as_text


def print_as_text(options: list[str]) -> int:
    """Run `logs` with these options, print its lines through `as_text`, and return its exit status.

    `logs` runs as a subprocess so that its output can be captured: the runtimes print through `tail` or `kubectl`.
    """
    command = [sys.executable, "-P", "-m", "quicksand.ops.lifecycle", "logs", "--format=json", *options]
    env = os.environ | {"PYTHONPATH": os.pathsep.join(sys.path)}  # pass on the launcher's additions to the path
    with subprocess.Popen(command, env=env, stdout=subprocess.PIPE, encoding="utf-8", errors="replace") as child:  # noqa: S603  our own program
        try:
            for line in child.stdout or ():
                print(as_text(line), end="", flush=True)
            return child.wait()
        except KeyboardInterrupt:  # the usual end of --follow
            return 130
        finally:
            child.terminate()
