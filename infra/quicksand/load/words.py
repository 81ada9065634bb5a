"""The project's names for the subject of a saga ("booking", "bookings", "a booking"), for messages and result keys."""

from quicksand.base.project import PROJECT

SUBJECT, SUBJECTS, ONE = PROJECT.subject, PROJECT.subjects, PROJECT.a_subject
