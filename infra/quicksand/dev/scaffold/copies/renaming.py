"""Replaces a service's name and its recipe's `names` in a text, in one pass: a user's word is never replaced again."""

import builtins
import re
from collections.abc import Mapping
from keyword import iskeyword

from quicksand.base.simulators import Simulator
from quicksand.dev.scaffold.copies.recipe import Recipe
from quicksand.dev.scaffold.words import forms

NEUTRAL = "subject"
# Where the word is the service's name. Elsewhere it is a row of its table, and stays.
BEFORE = ("quicksand-", "services/", "-m ", "serve ", "check ", "exec ", "env ", "logs ", "test_")
AFTER = ("_app", "_owner", " service", " alone", ":8080")
BEFORE_PLURAL = ('vhost="', 'vhost = "', 'database = "', 'DATABASE = "', r'databases\["', r'\(name="')
VOWEL_SOUND = re.compile("[aeio]|u[^sn]")


class Renaming:
    """Call it with a text. `rules` has regular expressions without groups, and the first one that matches counts."""

    def __init__(self, rules: Mapping[str, str]) -> None:
        self._pattern = re.compile("|".join(f"({rule})" for rule in rules), re.MULTILINE)
        self._words = ["", *rules.values()]

    def __call__(self, text: str) -> str:
        return self._pattern.sub(lambda found: self._words[found.lastindex or 0], text)


def of_service(recipe: Recipe, name: str) -> dict[str, str]:
    """The rules that give a copy this name: as its package, its accounts, its vhost, its database and its path."""
    one, several = forms(recipe.name)
    modules = "|".join(file.stem for file in (recipe.folder / one).iterdir())
    published = "|".join(re.findall(rf'type="{one}\.([\w.]+)\.v\d+"', "".join(recipe.sources))) or "(?!)"
    places = [
        rf"(?<=from ){one}(?=(?:\.\w+)* import )|\b{one}(?=_ops\b)",
        *(rf"(?<={before}){one}(?![a-z])" for before in BEFORE),
        rf"\b{one}(?={'|'.join(AFTER)})",
        rf"(?<=[\"`']){one}(?=\.(?:{modules}|{published})\b)",
        rf'(?<="){one}(?=")|(?<=^  ){one}(?=:$)|(?<=\A# ){one}$',
        *(rf"(?<={before}){several}\b" for before in BEFORE_PLURAL),
        rf"(?<=/){several}\b(?!\.md)",
    ]
    if recipe.subject:
        places += [rf"(?<=from |port ){one}(?![a-z])", rf"\b{one}(?=\.(?:{modules})\b)", rf"(?<=`){several}\b"]
    return dict.fromkeys(places, name)


def of_tokens(names: Mapping[str, str]) -> dict[str, str]:
    """The rules that replace these literal texts, unless they are part of a longer identifier."""
    return {rf"(?<!\w){re.escape(old)}(?!\w)": new for old, new in names.items()}


def of_simulator(simulator: Simulator) -> dict[str, str]:
    """The rules for a simulator's manifests. Its container gets the folder's name, which frees its own for the copy."""
    old, new = simulator.container, simulator.name
    return {
        rf"\b{old}\b": new,
        rf"\b{old.upper()}(?=_)": new.upper(),
        r"(?<=build: \{)(?=args)": "target: pinned, ",  # its code stays in the pinned version
    }


def of_subject(old: str, new: str) -> dict[str, str]:
    """The rules that replace a noun, also as a part of a name, with its plural and its article."""
    article = "an" if VOWEL_SOUND.match(new) else "a"
    rules = {rf"\ban?(?=\s+{old}\b)": article, rf"\bAn?(?=\s+{old}\b)": article.title()}
    rules[rf"(?<=_)an?(?=_{old})"] = article
    for before, after in zip(forms(old), forms(new), strict=True):
        for case in (str.lower, str.title, str.upper):
            rules[rf"(?<![A-Za-z]){case(before)}(?![A-Za-z])"] = case(after)
    return rules


def subject(recipe: Recipe, event_type: str) -> str:
    """What a copy calls its subject: `invoice` for `invoice.issued.v1`, unless its code has another use for that."""
    noun = forms(event_type.partition(".")[0])[0]
    if not re.fullmatch("[a-z][a-z0-9]+", noun) or noun == recipe.name:
        return NEUTRAL
    if not recipe.subject:
        return NEUTRAL if any(f"{noun}_id" in names - recipe.names.keys() for names in recipe.identifiers) else noun
    rename = Renaming(of_subject(recipe.subject, noun))
    for names in recipe.identifiers:
        changed = {new for name in names if (new := rename(name)) != name}
        if any(new in names or iskeyword(new) or hasattr(builtins, new) for new in changed):
            return NEUTRAL
    return noun
