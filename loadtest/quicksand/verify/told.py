"""The name under which a release has documented `quicksand.verify.client_record`."""

from quicksand.verify.client_record import Record, Recorder, Shelf, read, record_fault

__all__ = ["Record", "Recorder", "Shelf", "read", "record_fault"]
