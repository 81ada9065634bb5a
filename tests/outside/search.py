"""Searches all that a native stack has stored."""

from collections.abc import Iterable

from quicksand.runtimes.native import NativeStack

# A row's text shows `bytea` in hexadecimal. A slow search must not write its own text into the server's log.
TABLES = """
    SET log_min_duration_statement = -1;
    SELECT relname FROM pg_class WHERE relkind = 'r' AND relnamespace = 'public'::regnamespace AND CASE relkind WHEN 'r'
    THEN query_to_xml(format('SELECT t::text FROM %s AS t', oid::regclass), false, false, '')::text ~* '{}|{}' END
"""
KEYS = """
    local found = {}
    for _, key in ipairs(redis.call('KEYS', '*')) do
        local read = redis.call('TYPE', key).ok == 'hash' and 'HGETALL' or 'GET'
        if string.find(key .. cjson.encode(redis.call(read, key)), ARGV[1], 1, true) then table.insert(found, key) end
    end
    return found
"""


def places_with(text: str, stack: NativeStack, databases: Iterable[str]) -> set[str]:
    """The tables, Redis keys and logs that have this text."""
    query = TABLES.format(text, text.encode().hex())
    tables = {name: stack.sql(query, name).removeprefix("SET").split() for name in databases}
    return {
        *(f"{name}.{table.rstrip('_0123456789')}" for name in tables for table in tables[name]),
        *(f"redis {key}" for key in stack.control("redis", "EVAL", KEYS, "0", text).split()),
        *(file.name for file in stack.layout.logs.rglob("*") if file.is_file() and text.encode() in file.read_bytes()),
    }
