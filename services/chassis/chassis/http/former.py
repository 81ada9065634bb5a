"""Deprecated names of a route's dependencies, kept for programs written against earlier releases."""

from typing import TYPE_CHECKING, TypeAlias

from chassis.http.dependencies import CallerId, CurrentChanges, CurrentQuery, FreshQuery

if TYPE_CHECKING:
    from chassis.data.former import Session

    TransactionSession: TypeAlias = Session
    QuerySession: TypeAlias = Session
    FreshQuerySession: TypeAlias = Session
else:
    TransactionSession = CurrentChanges
    QuerySession = CurrentQuery
    FreshQuerySession = FreshQuery
Principal = CallerId
