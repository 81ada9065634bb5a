"""What the documents name is there: pages and headings, code, commands and options, settings, panels, alerts, tests."""

import ast
import json
import re
from importlib.util import find_spec
from pathlib import Path
from pkgutil import resolve_name

import pytest

from outside import examples
from quicksand.base import compose_files
from quicksand.base.checkout import CHECKOUT
from quicksand.base.ports import Ports
from quicksand.base.project import PROJECT
from quicksand.cli import commands
from quicksand.dev.generate.reference.settings import of_processes, of_stack
from quicksand.observe.boards import grafana
from quicksand.runtimes.swarm import nodes
from repo_tools.compatibility.make import makefile


def tree(path: Path) -> list[Path]:
    """A path and all below it. Parallel tests delete directories in `runs`, so that is not entered."""
    if path.name in {"runs", "node_modules"}:
        return []
    return [path, *(below for child in path.glob("*") for below in tree(child))]


FILES = [path for top in CHECKOUT.glob("[!.]*") for path in tree(top)]
PAGES = sorted([*(path for path in FILES if path.suffix == ".md"), *CHECKOUT.glob(".github/**/*.md")])
RULES = "".join(path.read_text() for path in CHECKOUT.glob("infra/prometheus/rules/*.yml"))

BLOCK = re.compile(r"^ *```.*?^ *```", re.MULTILINE | re.DOTALL)
CODE = re.compile(r"^ *```\w*\n(.*?)^ *```|`([^`]+)`", re.MULTILINE | re.DOTALL)
QUOTED = re.compile(r"^```python\n# (services/\S+)\n(.*?)^```", re.MULTILINE | re.DOTALL)
LINK = re.compile(r"\]\(([^)\s]+)\)")
DEFINED = re.compile(r"\[`([^`]+)`\]\(([^)#]+)\)")
PANEL = re.compile(r"\[([^]]+)\]\([\w./]*dashboards/([\w-]+)\.png\)")
ALERT = re.compile(r"\]\([\w./]*runbooks/(?!README)(\w+)\.md")
HEADING = re.compile(r"^#+ (.+)$", re.MULTILINE)
FILE = re.compile(r"[\w./-]+\.(?:py|md|toml|yml|conf|cfg|sql|env)")
PATH = re.compile(r"(?<![\w./~<*-])(?:docs|grafana|infra|loadtest|services|tests)/[\w./-]*\w")
COMMAND = re.compile(r"\bmake((?: -s)?(?: [a-z][a-z0-9-]*)+)")
VARIABLE = re.compile(r"\bmake [^`#;|&]*?\b([A-Z_]+)=")
COMPONENT = re.compile(r"\bC=([a-z][a-z0-9-]*)")
MODULE = re.compile(r"python -m ([\w.]+)")
OPTIONS = re.compile(r"python -m ([\w.]+)([^`#;|&]*)")
SUBCOMMAND = re.compile(r"(?:^|&& |\$\(|bin/|--rm )(?:quicksand|tools) ([a-z][^`#;|&)>]*)")
NAME = re.compile(r"\bchassis(?:\.\w+)+")
SETTING = re.compile(r"\bQS_[A-Z_]+[A-Z]\b")

# Prefixes of files that the pages name, and that this repository does not have.
ELSEWHERE = (
    # written by a run
    *("grafana/preview", "loadtest/runs"),
    # in a project that `quicksand init` has made
    *(".quicksand/", "config/", "infra/generated.txt", "infra/packages", "loadtest/scenarios"),
    *(".github/dependabot.yml", "services/slot", "services/spot"),
    *("infra/compose/smtp.compose.yml", "infra/compose/stripe.compose.yml"),
    # written by the reader
    *("docker-compose.override.yml", "edge.cfg", "loadtest/drills/email-outage", "pip.conf"),
    # placeholders
    *("grafana/boards/NAME", "loadtest/drills/NAME", "loadtest/PACKAGE", "services/NAME"),
    # the examples of the tutorials and guides
    *("services/shipping", "shipping/", "tests/test_shipping", "test_notification_placed.py", "services/carrier"),
    *("services/library/", "loans/", "services/pager"),
    *("services/billing", "services/mail/", "services/club", "tests/test_subscription.py"),
    *("services/rental", "tests/test_rental.py", "services/editor", "tests/test_reviews.py"),
)
TUTORIAL = {"shipping"}  # the service that its reader makes


def code(page: Path) -> list[str]:
    """What is set as code: whole blocks, and pieces of a sentence."""
    text = page.read_text()
    if page.name == "CHANGELOG.md":  # earlier releases and the column "gone" name what no longer exists
        text = re.sub(r"(?m)^\|.*?\||`git show .*?`", "", text.split("\n## ")[1])
    return [block or piece for block, piece in CODE.findall(text)]


def anchors(page: Path) -> set[str]:
    """The headings of a page, as GitHub links to them."""
    headings = HEADING.findall(BLOCK.sub("", page.read_text()))
    return {re.sub(r"[^\w\- ]", "", heading.lower()).replace(" ", "-") for heading in headings}


def linked(page: Path) -> set[Path]:
    """The pages that one links to. A folder shows those in it."""
    paths = {link.partition("#")[0] for link in LINK.findall(BLOCK.sub("", page.read_text()))}
    targets = [(page.parent / path).resolve() for path in paths if path and "://" not in path]
    return {found for found in PAGES if found in targets or found.parent in targets}


def exists(name: str) -> bool:
    """Whether this is a module, or a name in one."""
    try:
        resolve_name(name)
    except ImportError, AttributeError:
        return False
    return True


def runs(module: str) -> bool:
    """Whether `python -m` can run this."""
    found = find_spec(module)
    return found is not None and (not found.submodule_search_locations or find_spec(f"{module}.__main__") is not None)


def sources(module: str) -> str:
    """The code of a package or module of this repository; of others nothing."""
    found = find_spec(module)
    file = Path(found.origin) if found and found.origin else Path()
    if not file.is_relative_to(CHECKOUT) or ".venv" in file.parts:
        return ""
    text = "".join(path.read_text() for path in (file.parent.rglob("*.py") if file.stem == "__init__" else [file]))
    return text.replace("{PROJECT.subjects}", PROJECT.subjects).replace("{PROJECT.subject}", PROJECT.subject)  # options


def defines(file: Path, name: str) -> bool:
    """Whether Python code defines this name. Any other file only has to contain it."""
    if file.suffix != ".py":
        return name in file.read_text()
    nodes = list(ast.walk(ast.parse(file.read_text())))
    assigned = {node.id for node in nodes if isinstance(node, ast.Name) and isinstance(node.ctx, ast.Store)}
    return name in assigned | {getattr(node, "name", None) for node in nodes}


@pytest.fixture(params=PAGES, ids=lambda page: str(page.relative_to(CHECKOUT)))
def page(request: pytest.FixtureRequest) -> Path:
    """Each page in turn."""
    found: Path = request.param
    return found


def test_links_lead_to_a_page_and_a_heading(page: Path) -> None:
    dead = []
    for link in LINK.findall(BLOCK.sub("", page.read_text())):
        path, _, anchor = link.partition("#")
        target = page.parent / path if path else page
        if "://" not in link and not (target.exists() and (not anchor or anchor in anchors(target))):
            dead.append(link)
    assert dead == []


def test_every_page_is_two_clicks_from_the_readme() -> None:
    near = linked(CHECKOUT / "README.md")
    near |= {page for first in near for page in linked(first)}
    near |= linked(CHECKOUT / "docs" / "reference" / "api" / "README.md")  # generated, with an index of its own
    assert [page.name for page in PAGES if page.is_relative_to(CHECKOUT / "docs") and page not in near] == []


def test_a_link_on_a_name_leads_to_the_file_that_defines_it(page: Path) -> None:
    """There are no line numbers in these links: every change above such a line would break them."""
    links = [(name, page.parent / path) for name, path in DEFINED.findall(page.read_text())]
    assert [name for name, file in links if file.suffix != ".md" and not defines(file, name)] == []


def test_panels_and_alerts_exist(page: Path) -> None:
    """A link to the picture of a dashboard has the title of the dashboard, or of one of its panels."""
    for title, name in PANEL.findall(page.read_text()):
        board = json.loads((CHECKOUT / "grafana" / "dashboards" / f"{name}.json").read_text())
        assert " ".join(title.split()) in {board["title"], *(panel["title"] for panel in grafana.panels(board))}
    assert [name for name in ALERT.findall(page.read_text()) if f"alert: {name}\n" not in RULES] == []


@pytest.fixture(scope="module")
def paths() -> list[str]:
    return [f"/{path.relative_to(CHECKOUT)}" for path in FILES]


def missing_files(page: Path, paths: list[str]) -> set[str]:
    """The files that the page names and the repository lacks. A file may be named by the end of its path."""
    pieces = code(page)
    named = {piece for piece in pieces if FILE.fullmatch(piece)}
    named |= {path for piece in pieces for path in PATH.findall(piece)}
    return {name for name in named if not any(path.endswith(f"/{name}") for path in paths)}


def test_files_exist(page: Path, paths: list[str]) -> None:
    assert [name for name in missing_files(page, paths) if not name.startswith(ELSEWHERE)] == []


def test_make_has_the_targets(page: Path) -> None:
    targets = set(re.findall(r"^\.PHONY: (.+)$", makefile(CHECKOUT), re.MULTILINE))
    known = {target for line in targets for target in line.split()} | {"-s"}
    lines = [line.partition("#")[0] for piece in code(page) for line in piece.splitlines()]
    used = {word for line in lines for words in COMMAND.findall(line) for word in words.split()}
    assert used - known == set()


def test_quicksand_has_the_commands_and_their_options(page: Path) -> None:
    lines = [line for piece in code(page) for line in piece.replace("\\\n", " ").splitlines()]
    for words in (typed.split() for line in lines for typed in SUBCOMMAND.findall(line)):
        if words[0] not in ("help", "admin"):  # the options of admin are those of a server's client
            command, rest = commands.find(words)
            delegated = {"parked": "chassis", "outbox": "chassis", "resend": "quicksand_email.resend"}
            delegated |= {"backfill": "chassis.backfill", "run-script": "chassis", "run-job": "chassis"}
            delegated |= {"resolve-refund": "quicksand_payment.commands.resolve"}
            text = sources(delegated.get(command.name, command.module))
            text += sources("quicksand_payment_ops.reconcile") if command.name == "reconcile" else ""  # its base
            options = {word.partition("=")[0] for word in rest if word.startswith("--")} - {"--help"}
            assert [option for option in options if f'"{option}"' not in text] == [], words


def test_components_exist(page: Path) -> None:
    for name in set(COMPONENT.findall(page.read_text())) - TUTORIAL - set(nodes.NAMES):
        assert Ports()[name], name


def test_options_and_variables_of_commands_exist(page: Path) -> None:
    lines = [line for piece in code(page) for line in piece.replace("\\\n", " ").splitlines()]
    options = {(module, word) for line in lines for module, rest in OPTIONS.findall(line) for word in rest.split()}
    ours = {(module, word, text) for module, word in options if word.startswith("--") and (text := sources(module))}
    assert [(module, word) for module, word, text in ours if word != "--help" and f'"{word}"' not in text] == []
    known = "".join([makefile(CHECKOUT), *compose_files.texts().values()])
    known += sources("quicksand.runtimes")
    assert {name for line in lines for name in VARIABLE.findall(line) if name not in known} == set()


def test_modules_and_names_exist(page: Path) -> None:
    pieces = code(page)
    named = {name for piece in pieces for name in NAME.findall(piece)} - {"chassis.all_rows"}  # a Postgres setting
    run = {name for piece in pieces for name in MODULE.findall(piece)}
    assert [name for name in named if not exists(name)] == []
    assert [name for name in run if name != "carrier" and not runs(name)] == []


def test_settings_exist(page: Path) -> None:
    known = {setting.name for setting in of_processes()} | {"QS_SECRETS_DIR", "QS_CARRIER_URL"}  # and of the tutorial
    known |= {"QS_CORS_ORIGINS", "QS_LOGIN_CLIENT_ID", "QS_LOGIN_SCOPE"}  # the edge's
    known |= {"QS_BROKER_QUEUES", "QS_BROKER_VHOST"}  # `quicksand env` prints them for an external service
    assert set(SETTING.findall(page.read_text())) - known == set()


def test_every_setting_has_a_meaning() -> None:
    assert [setting.name for setting in (*of_processes(), *of_stack()) if not setting.meaning] == []


def test_quoted_code_is_in_the_file_that_the_block_names(page: Path) -> None:
    for name, quoted in QUOTED.findall(page.read_text()):
        if not name.startswith(ELSEWHERE):
            assert quoted in (CHECKOUT / name).read_text(), f"{name} has no longer:\n{quoted}"


@pytest.mark.parametrize("name", ["services", "personal-data", "tenants", "timers", "webhooks"])
def test_the_long_suites_can_read_the_examples_of_a_guide(name):
    assert examples.of_page(CHECKOUT / "docs" / "how-to" / f"{name}.md")
