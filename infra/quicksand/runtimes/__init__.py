"""The runtimes that implement `Stack`. Tools call `running` to get a stack without knowing its runtime."""

from quicksand.runtimes.select import running

__all__ = ["running"]
