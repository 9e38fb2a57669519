"""Keeps a task from those who may not read its source, since its title and quote repeat that.

Everybody who reads tasks may read resolutions, promises, conclusions, findings and drafts.
"""

from collections.abc import Callable
from typing import NamedTuple

from sqlalchemy import ColumnElement, Text, cast, false, literal, or_, select

from office.casework.petitions.permissions import READ as READ_PETITIONS
from office.casework.tasks.rules import Source
from office.casework.tasks.tables import tasks
from office.kit.hooks import Hook
from office.kit.registry import implementations_of
from office.kit.rights import Actor, Policy, may, permitted
from office.papers.incoming import tables as arrivals
from office.papers.registers.permissions import OVERSEE


class SourceReaders(NamedTuple):
    """Says who may `read` the sources whose subjects begin with `prefix`."""

    prefix: str
    read: Policy


SOURCE_READERS = Hook[Callable[[], SourceReaders]]()

_DOCUMENT = f"{Source.DOCUMENT}:"


def _restrictions() -> list[SourceReaders]:
    """Return the readers of the procedures that not everybody in the council may read."""
    return [declare() for declare in implementations_of(SOURCE_READERS)]


def barred_sources(actor: Actor) -> list[ColumnElement[bool]]:
    """Return conditions that match the tasks whose source somebody may not read."""
    kinds = [SourceReaders(f"{Source.PETITION}:", READ_PETITIONS), *_restrictions()]
    barred = [
        tasks.c.subject.startswith(kind.prefix) for kind in kinds if not may(actor, kind.read, None)
    ]
    if not may(actor, OVERSEE, None):
        incoming = arrivals.incoming
        own = select(literal(_DOCUMENT) + cast(incoming.c.id, Text))
        own = own.where(permitted(actor, arrivals.READ, incoming))
        barred.append(tasks.c.subject.startswith(_DOCUMENT) & tasks.c.subject.not_in(own))
    return barred


def is_restricted() -> ColumnElement[bool]:
    """Return the condition that a task comes from an incoming paper or a restricted procedure."""
    prefixes = [_DOCUMENT, *(kind.prefix for kind in _restrictions())]
    return or_(false(), *map(tasks.c.subject.startswith, prefixes))
