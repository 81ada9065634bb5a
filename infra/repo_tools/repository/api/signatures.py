"""Renders the signatures in the API reference, in the style of a stub file. ruff formats them later."""

import ast
from contextlib import suppress
from textwrap import indent

import griffe

from repo_tools.repository.api.contents import Entry, decorator, has_section

MAX_VALUE = 60  # characters; a longer value is elided
DECORATORS = ("classmethod", "staticmethod", "abstractmethod", "contextmanager", "dataclass", "fixture")
Kind = griffe.ParameterKind


def of_entry(entry: Entry, documented: set[str]) -> str:
    """Return an entry's declaration. Base classes from Quicksand are shown only if their path is in `documented`."""
    source = entry.source
    if not isinstance(source, griffe.Class):
        return of_member(source)
    ours = [base.name for base in source.mro() if base.path in documented][:1]
    foreign = [str(base) for base in source.bases if not _is_ours(base)]
    bases = ", ".join(ours + foreign)
    body = "\n".join(of_member(each) for each in entry.members if not has_section(each))
    head = f"{_decorators(source)}class {source.name}{_type_parameters(source)}{bases and f'({bases})'}:"
    return f"{head}\n{indent(body, '    ')}" if body else f"{head} ..."


def of_member(member: griffe.Object) -> str:
    """Return the declaration of a function or an attribute, and an empty string for anything else."""
    if isinstance(member, griffe.Function):
        return _function(member)
    if not isinstance(member, griffe.Attribute):
        return ""
    if "property" in member.labels:
        return f"@property\ndef {member.name}(self) -> {member.annotation}: ..."
    # griffe strips `ClassVar` from the annotation, so restore it.
    kind = f"ClassVar[{member.annotation}]" if "ClassVar[" in member.source else member.annotation
    annotation, value = f": {kind}" if kind else "", _value(member)
    return f"{member.name}{annotation}{value and f' = {value}'}"


def _is_ours(base: str | griffe.Expr) -> bool:
    return isinstance(base, griffe.Expr) and base.canonical_path.startswith(("chassis.", "quicksand"))


def _decorators(source: griffe.Object) -> str:
    return "".join(f"@{found}\n" for name in DECORATORS if (found := decorator(source, name)))


def _type_parameters(source: griffe.Class | griffe.Function) -> str:
    stars = {griffe.TypeParameterKind.type_var_tuple: "*", griffe.TypeParameterKind.param_spec: "**"}
    names = [
        f"{stars.get(each.kind, '')}{each.name}{f': {each.bound}' if each.bound else ''}"
        for each in source.type_parameters
    ]
    return f"[{', '.join(names)}]" if names else ""


def _function(function: griffe.Function) -> str:
    head = f"{'async ' if 'async' in function.labels else ''}def {function.name}{_type_parameters(function)}("
    tail = f") -> {function.returns}: ..." if function.returns and function.name != "__init__" else "): ..."
    parameters = [] if decorator(function, "fixture") else _parameters(function)
    return _decorators(function) + head + ", ".join(parameters) + tail


def _parameters(function: griffe.Function) -> list[str]:
    found: dict[Kind | None, list[str]] = {kind: [] for kind in Kind}
    prefixes: dict[Kind | None, str] = {Kind.var_positional: "*", Kind.var_keyword: "**"}
    for each in function.parameters:
        stars = prefixes.get(each.kind, "")
        annotation = f": {each.annotation}" if each.annotation else ""
        default = f" = {_resolved(str(each.default), function)}" if each.default and not stars else ""
        found[each.kind].append(f"{stars}{each.name}{annotation}{default}")
    if found[Kind.positional_only]:
        found[Kind.positional_only].append("/")
    if found[Kind.keyword_only] and not found[Kind.var_positional]:
        found[Kind.var_positional].append("*")
    return [parameter for parameters in found.values() for parameter in parameters]


def _resolved(text: str, owner: griffe.Object) -> str:
    """Replace the name of a numeric constant with its value, because the reference does not list the constant."""
    if text.isupper() and text in owner.module.members:
        with suppress(griffe.AliasResolutionError):  # a constant that is imported from a library keeps its name
            if (value := str(owner.module[text].value)).replace(".", "").isdigit():
                return value
    return text


def _value(attribute: griffe.Attribute) -> str:
    """Return a constant's value or a field's default, or an empty string."""
    if attribute.value is None:
        return ""
    value = ast.parse(str(attribute.value), mode="eval").body
    match value:
        case ast.Call(ast.Name("Field" | "field"), arguments, keywords):
            given = {each.arg: each.value for each in keywords}
            if not (default := arguments[0] if arguments else given.get("default")):
                return "..." if "default_factory" in given else ""
            value = default
        case ast.Subscript(ast.Name("Annotated"), ast.Tuple([kind, *_])):
            return f"Annotated[{ast.unparse(kind)}, ...]"
    text = _resolved(ast.unparse(value), attribute)
    return text if len(text) <= MAX_VALUE else "..."
