"""The users of each server, and the file in a secrets directory that holds each user's password.

While a password is being rotated, its file has the new password in the first line and the old password below.
"""

from pathlib import Path
from secrets import token_urlsafe

from quicksand.base.errors import StackError
from quicksand.base.secret_files import secret_problem
from quicksand.base.services import DECLARED, EXTERNAL, SERVICES, names
from quicksand.base.shared_secrets import SHARED_SECRETS

POSTGRES_ROLES = names.postgres_roles(SERVICES)
RABBITMQ_USERS = names.broker_users(DECLARED)
FILES = dict(names.password_files(SERVICES, EXTERNAL))


def new() -> str:
    """Return a random password that needs no quoting in a URL, a shell or a server's configuration."""
    return token_urlsafe(24)


def missing(directory: Path, *more: str) -> dict[Path, str]:
    """Return a new password for each file that the directory lacks: of the users, the shared secrets, and `more`."""
    places = (*FILES.values(), *(shared.place for shared in SHARED_SECRETS), *more)
    return {directory / place: new() for place in places if not (directory / place).exists()}


def of_service(name: str) -> dict[str, str]:
    """Return the password files that a service gets: the file's name -> the user whose password it holds."""
    return {"database_password": f"{name}_app", "broker_password": name, "redis_password": names.redis_user(name)}


def read(directory: Path, user: str) -> str:
    """Return the password of a Postgres role, a broker user, a Redis user (`redis`, `SERVICE_redis`), or `patroni`."""
    if user not in FILES:
        raise StackError(f"there is no user '{user}' here: choose one of {', '.join(FILES)}")
    file = directory / FILES[user]
    if not file.exists():
        raise StackError(f"there is no password for '{user}' yet: start the stack first (quicksand up)")
    content = file.read_bytes()
    if reason := secret_problem(FILES[user], content, production=False):
        raise StackError(reason)
    return first(content.decode(errors="replace"))


def first(text: str) -> str:
    """Return the first line of a password file, without the whitespace that a manual edit may leave."""
    return text.strip().partition("\n")[0].strip()
