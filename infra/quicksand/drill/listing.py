"""`quicksand drill list`: prints the drills by name. An invalid file is reported, and the rest are listed."""

import sys
from collections.abc import Iterable, Iterator

from quicksand.base import declarations
from quicksand.base.checkout import CHECKOUT
from quicksand.base.errors import DeclarationError, StackError
from quicksand.base.parser import Parser
from quicksand.drill.files import EACH, sources

Line = tuple[str, bool, str]  # a drill's name, whether `drill short` runs it, and its title


def show() -> int:
    """Print the drills, and any errors to stderr. Returns the exit status: 1 if there are errors."""
    errors: list[BaseException] = []
    for name, short, title in _lines(errors):
        print(f"{name:<22}{'short  ' if short else '       '}{title}")
    for failure in errors:
        print(failure, file=sys.stderr)
    return int(bool(errors))


def _lines(errors: list[BaseException]) -> Iterable[Line]:
    try:
        from quicksand.drill.declared import drills  # noqa: PLC0415  this reads the project's manifests and code

        return [(name, drill.short, drill.title) for name, drill in drills(errors.append).items()]
    except DeclarationError as error:
        errors.append(error)
        return _unvalidated(errors)


def _unvalidated(errors: list[BaseException]) -> Iterator[Line]:
    """List the drills although a service manifest is invalid. Titles then show placeholders for service names."""
    for name, source in sources(file.parent.name for file in CHECKOUT.glob("services/*/service.toml")).items():
        variables = {f"${EACH}": source.service or "", "$SUBJECT": "subject", "$": ""}
        try:
            documents = [declarations.load(file, variables) for file in (source.template, source.own) if file]
            drill = {key: value for one in documents if isinstance(one, dict) for key, value in one.items()}
            yield name, bool(drill.get("short")), str(drill.get("title", ""))
        except StackError as error:
            errors.append(error)


if __name__ == "__main__":
    Parser(prog="quicksand drill list", description="List the drills.").parse_args()
    sys.exit(show())
