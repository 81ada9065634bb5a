"""Errors shown to the user. Each message is one sentence that names the problem and says what to do."""

from quicksand.base.checkout import located


class StackError(Exception):
    """An operation on the stack has failed. A command prints the message without a traceback, and fails."""

    def __str__(self) -> str:
        return located(super().__str__())


class DeclarationError(SystemExit):
    """A declaration file, such as a service.toml, is invalid.

    This is a `SystemExit`, so that the process prints the message without a traceback even if an import raises it.
    """

    def __init__(self, message: str) -> None:
        super().__init__(located(message))
