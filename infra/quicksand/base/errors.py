"""Errors shown to the user. Each message is one sentence that names the problem and says what to do."""


class StackError(Exception):
    """An operation on the stack has failed. A command prints the message without a traceback, and fails."""


class DeclarationError(SystemExit):
    """A service's declaration is wrong: printed as one sentence, with exit status 1, also during an import."""
