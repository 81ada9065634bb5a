"""Renames a service and its identifiers in the text that `new-service --from` copies.

All rules are applied in one pass, so that no replacement is replaced again.
"""

import re
from collections.abc import Mapping

from quicksand.base.simulators import Simulator
from quicksand.dev.scaffold.copies.recipe import Recipe
from quicksand.dev.scaffold.plurals import forms

NEUTRAL = "subject"  # the noun for identifiers if the event's own noun cannot be used
# The old name is replaced only next to these strings, where it means the service. Elsewhere the same word means a row
# of the service's table, and is kept.
BEFORE = ("quicksand-", "services/", "-m ", "serve ", "check ", "exec ", "env ", "logs ", "test_")
AFTER = ("_app", "_owner", " service", " alone", ":8080")
BEFORE_PLURAL = ('vhost="', 'vhost = "', 'database = "', 'DATABASE = "', r'databases\["', r'\(name="')


class Renaming:
    """A callable that applies `rules`, which map regular expressions without groups to their replacements.

    Where several rules match, the first one wins.
    """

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
        rf'(?<="){singular}(?="(?!:))',  # a whole string literal, unless it is a dict key
        rf"(?<=^  ){singular}(?=:$)|(?<=\A# ){singular}$",
        *(rf"(?<={before}){plural}\b" for before in BEFORE_PLURAL),
        rf"(?<=/){plural}\b(?!\.md)",
    ]
    return dict.fromkeys(contexts, name)


def of_tokens(names: Mapping[str, str]) -> dict[str, str]:
    """The rules that replace these literal texts, unless they are part of a longer identifier."""
    return {rf"(?<!\w){re.escape(old)}(?!\w)": new for old, new in names.items()}


def of_simulator(simulator: Simulator) -> dict[str, str]:
    """Return the rules for a simulator's manifests. They rename its container, whose old name the copy may need."""
    old, new = simulator.container, simulator.name
    return {
        rf"\b{old}\b": new,
        rf"\b{old.upper()}(?=_)": new.upper(),
        r"(?<=build: \{)(?=args)": "target: pinned, ",  # build from the pinned Quicksand: the code is not copied
    }


def subject(recipe: Recipe, event_type: str) -> str:
    """Return the noun for the copy's identifiers: `invoice` for `invoice.issued.v1`, or `NEUTRAL` if that clashes."""
    noun = forms(event_type.partition(".")[0])[0]
    if not re.fullmatch("[a-z][a-z0-9]+", noun) or noun == recipe.name:
        return NEUTRAL
    return NEUTRAL if f"{noun}_id" in recipe.identifiers - recipe.names.keys() else noun
