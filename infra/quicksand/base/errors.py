"""Errors shown to the user. Each message is one sentence that names the problem and says what to do."""


class StackError(Exception):
    """An operation on the stack has failed. A command prints the message without a traceback, and fails."""


class DeclarationError(SystemExit):
    """A declaration file, such as a service.toml, is invalid.

    This is a `SystemExit`, so that the process prints the message without a traceback even if an import raises it.
    """
