"""`python -m repo_tools.release`: push our images to a registry, then write the bundle and the chart for them."""

import argparse
import os
import sys
from functools import partial

from quicksand.base.errors import StackError
from quicksand.stack import DEFAULT_STACK
from repo_tools.release import bundle, chart, images


def main() -> None:
    parser = argparse.ArgumentParser(prog="python -m repo_tools.release", description=__doc__)
    parser.add_argument("--stack", default=os.environ.get("STACK") or DEFAULT_STACK, help="whose images (env STACK)")
    commands = parser.add_subparsers(dest="command", required=True)
    push = commands.add_parser("push", help="build our images for this machine's architecture, and push them")
    write = commands.add_parser("bundle", help="join the architectures, and write quicksand-VERSION.tar.gz")
    package = commands.add_parser("chart", help="write the packaged Helm chart, and its rendered manifests")
    for each in (push, write, package):
        each.add_argument("registry", help="where they are, such as registry.example/quicksand")
    write.add_argument("architecture", nargs="+", help="which were pushed: amd64, arm64")
    given = parser.parse_args()
    try:
        if given.command == "push":
            images.push(given.stack, given.registry)
        elif given.command == "chart":
            print(*chart.write(given.registry), sep="\n")
        else:
            images.join(given.registry, given.architecture)
            print(bundle.write(partial(images.pinned, given.registry)))
    except StackError as error:
        sys.exit(str(error))


if __name__ == "__main__":
    main()
