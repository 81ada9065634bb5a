"""Prints the script with which a shell completes commands, options, drills, services and components."""

import io
import re
from collections.abc import Callable, Iterable, Sequence
from contextlib import redirect_stdout, suppress

from quicksand.base import engines
from quicksand.base.checkout import CHECKOUT, PACKAGE
from quicksand.base.errors import StackError
from quicksand.base.parser import OPTION, Parser
from quicksand.cli import commands, environment
from quicksand.cli.commands import COMPLETE, Command

Run = Callable[[Command, Sequence[str]], None]  # runs a command's module with these arguments

SCRIPTS = {
    "bash": f"""_quicksand() {{
    COMPREPLY=($(quicksand {COMPLETE} "${{COMP_WORDS[@]:1:COMP_CWORD}}" 2> /dev/null))
}}
complete -o default -F _quicksand quicksand""",
    "zsh": f"""_quicksand() {{
    compadd -- $(quicksand {COMPLETE} "${{(@)words[2,CURRENT]}}" 2> /dev/null) || _files
}}
compdef _quicksand quicksand""",
    "fish": f"""function __quicksand
    set -l begun (commandline -ct)
    quicksand {COMPLETE} (commandline -opc)[2..] "$begun" 2> /dev/null
end
complete -c quicksand -f -a '(__quicksand)'""",
}
CHOICES = re.compile(r"^  \{([\w,-]+)\}", re.MULTILINE)  # matches an argument's choices in the output of `--help`


def main() -> None:
    parser = Parser(prog="quicksand completion", description=__doc__)
    parser.add_argument("shell", choices=SCRIPTS)
    print(SCRIPTS[parser.parse_args().shell])


def candidates(words: Sequence[str], run: Run) -> list[str]:
    """Return the completions of the last word.

    Completion never installs libraries, so it offers less if they are missing.
    """
    *before, prefix = words or [""]
    found = commands.next_words(before)
    if before:
        with suppress(StackError):
            found += _complete_arguments(*commands.find(before), prefix, run)
    return sorted({word for word in found if word.startswith(prefix)})


def _complete_arguments(command: Command, typed: Sequence[str], prefix: str, run: Run) -> Iterable[str]:
    if prefix.startswith("-"):
        return ["--help", *OPTION.findall(_help(command, run).partition("\n\n")[0])]
    takes = [word.strip("[]") for word in command.takes.split()]
    if len(typed) >= len(takes):
        return ()
    if takes[len(typed)] == "DRILL":
        folders = (PACKAGE / "drill", *engines.in_use().values(), CHECKOUT / "loadtest")
        names = [*dict.fromkeys(file.stem for folder in folders for file in folder.glob("drills/*.yml"))]
        per_service = [name.replace("SERVICE", service) for service in _services() for name in names]
        return [name for name in (*names, *per_service) if "SERVICE" not in name]
    if takes[len(typed)] == "SERVICE":
        return _services()
    if takes[len(typed)] == "COMPONENT":
        return _components()
    return [choice for choices in CHOICES.findall(_help(command, run)) for choice in choices.split(",")]


def _services() -> list[str]:
    return [file.parent.name for file in CHECKOUT.glob("services/*/service.toml")]


def _components() -> list[str]:
    """Return the names of the running stack's components."""
    if not environment.is_installed("any"):
        return []
    environment.enter("any")
    from quicksand.runtimes import running  # noqa: PLC0415  needs the libraries from `enter` above

    return running().names()


def _help(command: Command, run: Run) -> str:
    """Capture the output of a command's `--help`, because only the command's module knows the options."""
    command.check_requirements()
    if not environment.is_installed(command.libraries):
        return ""
    environment.enter(command.libraries)
    with redirect_stdout(io.StringIO()) as output, suppress(SystemExit):
        run(command, ["--help"])
    return output.getvalue()


if __name__ == "__main__":
    main()
