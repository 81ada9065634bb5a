"""The native runtime: the whole stack as processes on one host, under supervisord. See infra/native/README.md."""

from quicksand.base.ports import Ports, free_base
from quicksand.runtimes.native.stack import NativeStack
from quicksand.stack import StackError

__all__ = ["NativeStack", "Ports", "StackError", "free_base"]
