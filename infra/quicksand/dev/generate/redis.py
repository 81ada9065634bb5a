"""Generates an RDB file that holds the services' Lua scripts as Redis functions. Redis loads it at every start.

Services may call these functions, but may run no other script. Redis saves functions with its data, but our Redis is a
cache and saves nothing. So the functions ship in an otherwise empty RDB file, as Redis' manual advises.
"""

from chassis.cache.redis import Script
from chassis.engines import members
from quicksand.base.services import SERVICES

PATTERNS = ["infra/redis/*.rdb"]

VERSION = b"REDIS0010"  # the RDB format of Redis 7.0, which later versions also read
FUNCTIONS, LENGTH, END = b"\xf5", b"\x80", b"\xff"  # RDB opcodes: a function library, a 32-bit length, end of file
NO_CHECKSUM = bytes(8)


def files() -> dict[str, bytes]:
    defined = (member for package in ("chassis", *SERVICES) for member in members(package))
    scripts = {member.function: member.lua for member in defined if isinstance(member, Script)}
    functions = (f"redis.register_function('{name}', function(KEYS, ARGV){scripts[name]}end)\n" for name in scripts)
    code = "".join(["#!lua name=quicksand\n", *functions]).encode()
    length = LENGTH + len(code).to_bytes(4, "big")
    return {"infra/redis/functions.rdb": VERSION + FUNCTIONS + length + code + END + NO_CHECKSUM}
