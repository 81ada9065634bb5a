"""Renames a service and its recipe's identifiers in copied text. One pass, so no replacement is replaced again."""

import re
from collections.abc import Mapping

from quicksand.base.simulators import Simulator
from quicksand.dev.scaffold.copies.recipe import Recipe
from quicksand.dev.scaffold.plurals import forms

NEUTRAL = "subject"
# Contexts in which the word is the service's name. Elsewhere it means a row of its table, and is kept.
BEFORE = ("quicksand-", "services/", "-m ", "serve ", "check ", "exec ", "env ", "logs ", "test_")
AFTER = ("_app", "_owner", " service", " alone", ":8080")
BEFORE_PLURAL = ('vhost="', 'vhost = "', 'database = "', 'DATABASE = "', r'databases\["', r'\(name="')


class Renaming:
    """A callable that applies `rules`: regular expressions without groups, and their replacements. The first wins."""

    def __init__(self, rules: Mapping[str, str]) -> None:
        self._pattern = re.compile("|".join(f"({rule})" for rule in rules), re.MULTILINE)
        self._replacements = ["", *rules.values()]

    def __call__(self, text: str) -> str:
        return self._pattern.sub(lambda found: self._replacements[found.lastindex or 0], text)


def of_service(recipe: Recipe, name: str) -> dict[str, str]:
    """Return the rules that rename the service's package, accounts, vhost, database and URL path to `name`."""
    singular, plural = forms(recipe.name)
    modules = "|".join(file.stem for file in (recipe.folder / singular).iterdir())
    published = "|".join(re.findall(rf'type="{singular}\.([\w.]+)\.v\d+"', "".join(recipe.sources))) or "(?!)"
    contexts = [
        rf"(?<=from ){singular}(?=(?:\.\w+)* import )|\b{singular}(?=_ops\b)",
        *(rf"(?<={before}){singular}(?![a-z])" for before in BEFORE),
        rf"\b{singular}(?={'|'.join(AFTER)})",
        rf"(?<=[\"`']){singular}(?=\.(?:{modules}|{published})\b)",
        rf'(?<="){singular}(?="(?!:))',  # a whole string, but no key of a dict
        rf"(?<=^  ){singular}(?=:$)|(?<=\A# ){singular}$",
        *(rf"(?<={before}){plural}\b" for before in BEFORE_PLURAL),
        rf"(?<=/){plural}\b(?!\.md)",
    ]
    return dict.fromkeys(contexts, name)


def of_tokens(names: Mapping[str, str]) -> dict[str, str]:
    """The rules that replace these literal texts, unless they are part of a longer identifier."""
    return {rf"(?<!\w){re.escape(old)}(?!\w)": new for old, new in names.items()}


def of_simulator(simulator: Simulator) -> dict[str, str]:
    """Return the rules for a simulator's manifests. Its container is renamed, so that the copy can take that name."""
    old, new = simulator.container, simulator.name
    return {
        rf"\b{old}\b": new,
        rf"\b{old.upper()}(?=_)": new.upper(),
        r"(?<=build: \{)(?=args)": "target: pinned, ",  # its code stays in the pinned version
    }


def subject(recipe: Recipe, event_type: str) -> str:
    """The noun in a copy's identifiers: `invoice` for `invoice.issued.v1`, unless `invoice_id` is taken."""
    noun = forms(event_type.partition(".")[0])[0]
    if not re.fullmatch("[a-z][a-z0-9]+", noun) or noun == recipe.name:
        return NEUTRAL
    return NEUTRAL if f"{noun}_id" in recipe.identifiers - recipe.names.keys() else noun
