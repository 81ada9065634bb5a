"""A service on the database of an existing application, which emits events with a SQL function.

See docs/how-to/sidecars.md.
"""

from chassis.sidecar.intake import Intake
from chassis.sidecar.subjects import Subject, key_of, subject_for

__all__ = ["Intake", "Subject", "key_of", "subject_for"]
