"""What is public at the moment of one request. Each kind is read once, when it is first needed."""

from collections.abc import Iterator
from contextlib import contextmanager
from functools import cached_property
from typing import Protocol
from urllib.parse import quote

from sqlalchemy import Connection, func, select

from hub.catalogue import text
from office.casework.feedback.public import PublicCase, ViewerKind, public_head
from office.casework.feedback.rules import UNCOUNTED
from office.casework.feedback.tables import FeedbackCase, cases
from office.kit.council.profile import module_on
from office.kit.database.records import fetch_all
from office.public.publishing.look.public import Look, look_of
from office.public.publishing.meetings.public import Meeting, meetings
from office.public.publishing.petitions.public import PublishedPetition, petitions
from office.public.publishing.promises.public import PublishedPromise, promises
from office.public.publishing.resolutions.public import PublishedResolution, resolutions
from office.public.publishing.sessions.public import (
    Delegate,
    Session,
    TermRecord,
    Vote,
    all_overturned,
    by_term,
    current_delegates,
    current_term,
    record_of,
    sessions,
)
from portal.kit.requests import PortalRequest
from portal.opendata.formats import DataRecord, pick_fields

_PUBLIC_CASE = cases.c.public & cases.c.state.not_in(UNCOUNTED)


class HasPath(Protocol):
    @property
    def path(self) -> str: ...


class PublicData:
    def __init__(self, request: PortalRequest, connection: Connection) -> None:
        self.request, self.connection = request, connection
        self.now, self.today, self._origin = request.now, request.today, request.settings.portal_url

    def url(self, path: str) -> str:
        return self._origin + quote(path, safe="/#?=")

    def record(self, thing: HasPath, fields: str) -> DataRecord:
        """Return the named fields of something public, with its `url`."""
        return pick_fields(thing, fields) | {"url": self.url(thing.path)}

    @cached_property
    def look(self) -> Look:
        """The council's name, emblem and contact details on the portal."""
        return look_of(self.connection)

    @cached_property
    def council(self) -> str:
        """The council's name: from the portal's settings, or a session, or a generic one."""
        named = self.look.name or next((session.council for session in self.sessions), "")
        return named or text(self.request.settings.language, "opendata.council")

    @cached_property
    def sessions(self) -> list[Session]:
        return sessions(self.connection, self.now)

    @cached_property
    def votes(self) -> list[tuple[Session, Vote]]:
        return [(session, vote) for session in self.sessions for vote in session.votes]

    @cached_property
    def overturned(self) -> list[tuple[Session, Vote]]:
        """The published votes that were annulled or replaced. They are not among `votes`."""
        return all_overturned(self.connection, self.sessions, self.now)

    @cached_property
    def delegates(self) -> list[Delegate]:
        return current_delegates(self.connection, self.now)

    @cached_property
    def terms(self) -> list[TermRecord]:
        """The published sessions and the delegates' figures, for each term of office."""
        return by_term(self.sessions)

    @cached_property
    def current_term(self) -> TermRecord:
        return record_of(self.terms, current_term(self.connection, self.now))

    @cached_property
    def resolutions(self) -> list[PublishedResolution]:
        return resolutions(self.connection, self.now)

    @cached_property
    def promises(self) -> list[PublishedPromise]:
        return promises(self.connection, self.now)

    @cached_property
    def petitions(self) -> list[PublishedPetition]:
        return petitions(self.connection, self.now)

    @cached_property
    def meetings(self) -> list[Meeting]:
        return meetings(self.connection, self.now)

    def cases(self, commune: int | None = None, most: int | None = None) -> Iterator[PublicCase]:
        """Yield citizens' public reports, the one that changed last first."""
        if not module_on("feedback"):
            return
        wanted = select(cases).where(_PUBLIC_CASE)
        wanted = wanted.filter_by(commune=commune) if commune else wanted
        wanted = wanted.order_by(cases.c.moved_on.desc(), cases.c.id.desc()).limit(most)
        for case in fetch_all(self.connection, FeedbackCase, wanted):
            yield public_head(case, self.today, ViewerKind.PUBLIC)

    def count_cases(self) -> int:
        return self.connection.scalar(select(func.count(cases.c.id)).where(_PUBLIC_CASE)) or 0


@contextmanager
def open_public_data(request: PortalRequest) -> Iterator[PublicData]:
    yield PublicData(request, request.db)
