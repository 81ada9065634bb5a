"""What can go wrong for a person: always one sentence that names the thing and says what to do."""


class StackError(Exception):
    """An operation on the stack has failed. A command prints the message without a traceback, and fails."""


class DeclarationError(SystemExit):
    """A service's declaration is wrong: printed as one sentence, with exit status 1, also during an import."""
