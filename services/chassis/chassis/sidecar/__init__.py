"""A sidecar: a service on the database of an existing application. The application emits events by a SQL function.

See docs/how-to/sidecars.md.
"""

from chassis.sidecar.intake import Intake
from chassis.sidecar.subjects import Subject, key_of, subject_for

__all__ = ["Intake", "Subject", "key_of", "subject_for"]
