"""The payment's state machine and its controller. Begin with `handlers.py`."""
