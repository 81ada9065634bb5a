"""The validation rules for the fields of a `service.toml`."""

from quicksand.base.port_offsets import PORT_OFFSETS
from quicksand.base.services.names import EDGE_PATHS, RESERVED_DATABASES, is_edge_path
from quicksand.base.toml_file import FLAG, Rule, all_match, matches

# Regular expressions for whole values.
NAME = r"\w[\w.-]*"
PATH = r"(/[\w.~-]+)+"
SIZE = r"(?i)\d+(\.\d+)? ?[kmg]i?b?|\d{7,}b?"
EVENT_TYPE = r"[\w-]+(\.[\w-]+)*\.v\d+"


def _are_risks(value: object) -> bool:
    return isinstance(value, dict) and all(
        matches("[a-z][a-z0-9-]*", name)
        and isinstance(risk, dict)
        and risk.keys() == {"means", "unless"}
        and matches(".+", risk["means"])
        and matches(r"[A-Za-z_]\w*=.+", risk["unless"])
        for name, risk in value.items()
    )


COMMON = {"external": FLAG, "vhost": Rule('a name such as "bookings"', lambda value: matches(NAME, value))}
FIELDS = COMMON | {
    "database": Rule(
        f'a name such as "bookings" (but none of {", ".join(RESERVED_DATABASES)})',
        lambda value: matches(NAME, value) and value not in RESERVED_DATABASES,
    ),
    "paths": Rule(
        f'a list such as ["/bookings"] (without a final /, and outside {", ".join(EDGE_PATHS)})',
        lambda value: all_match(PATH, value) and not any(map(is_edge_path, value)),
    ),
    "port_offset": Rule(
        f"one of 20, 30, 40, or 60 to {PORT_OFFSETS[-1]} by tens (a stack has at most {len(PORT_OFFSETS)} services)",
        lambda value: type(value) is int and value in PORT_OFFSETS,
    ),
    "depends_on": Rule('a list such as ["carrier"]', lambda value: all_match(NAME, value)),
    "replicas": Rule("a whole number such as 2", lambda value: type(value) is int and value >= 0),
    "memory": Rule('a size such as "256m"', lambda value: matches(SIZE, str(value))),
    "cpus": Rule("a number such as 0.5", lambda value: type(value) in {int, float} and value >= 0),
    "extensions": Rule('a list such as ["vector"]', lambda value: all_match(NAME, value)),
    "engine": Rule('a package such as "quicksand_email"', lambda value: matches(r"(quicksand_\w+)?", value)),
    "test_with_roles": FLAG,
    "pass_env": Rule('a list such as ["QS_LOG_LEVEL"]', lambda value: all_match(r"[A-Za-z_]\w*", value)),
    "risks": Rule('a table of lines such as no-limit = {means = "a sentence", unless = "QS_LIMIT=10"}', _are_risks),
    "environment": Rule("a table, below the line [environment]", lambda value: isinstance(value, dict)),
}
SIDECAR_FIELDS = FIELDS | {
    "sidecar": FLAG,
    "database": Rule("the name of the application's database", lambda value: matches(NAME, value)),
}
EDGE_FIELDS = {
    "shield": FLAG,
    "cache": Rule('a list such as ["/rooms", "/rooms/*"]', lambda value: all_match(r"(/([\w.~-]+|\*))+", value)),
}
EVENT_TYPES = Rule('a list such as ["booking.confirmed.v1"]', lambda value: all_match(EVENT_TYPE, value))
EXTERNAL_FIELDS = COMMON | {"publishes": EVENT_TYPES, "consumes": EVENT_TYPES}
