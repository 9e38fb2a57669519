"""The record as an import from the shell uses it; a hub may be serving it meanwhile."""

from __future__ import annotations

from functools import cached_property
from typing import TYPE_CHECKING

from db import journal
from db.engine import live_engine
from db.glances import telling
from db.migrate import upgrade
from hub.app.listing import Listing
from hub.app.making import change_session, enrol, new_session
from hub.auth import accounts
from hub.auth.doors import Doors
from hub.auth.keys import load_key
from hub.batch import BEGINNING, follow
from hub.cli import has_record
from hub.clock import Clock
from hub.meeting.base import HUB_ACTOR, Asked
from hub.meeting.people import Role
from hub.meeting.sitting.comparing import resumed
from hub.meeting.sitting.session import PlanSession
from hub.record.sketch import sketch_in
from office.kit.preview.memory import Memory
from office.session.importing.labels import KIND
from office.session.matching.rules import known_people

if TYPE_CHECKING:
    from contextlib import ExitStack

    from hub.batch import Standing
    from hub.meeting.sitting.outline import Outline
    from hub.meeting.sitting.session import Plan
    from hub.meeting.state.meeting import Meeting
    from hub.settings import Settings
    from office.kit.tables.review import Layout
    from office.session.matching.rules import Known


class ImportRecord:
    """Where there is no record yet, none is made for an import that ends with a question."""

    def __init__(self, settings: Settings, closing: ExitStack) -> None:
        self._settings, self._closing = settings, closing
        self._exists = has_record(settings)
        self._seen: dict[int, Standing] = {}

    def outlines(self) -> dict[int, Outline]:
        """Return every stored session in a few lines."""
        return Listing(self._doors.engine).outlines() if self._exists else {}

    def begin(self) -> None:
        """Make an empty record where there is none, as a hub's first start does."""
        self._exists = bool(self._doors)

    def layouts(self) -> dict[str, Layout]:
        """Return the layouts of earlier imports."""
        return self.memory().recall() if self._exists else {}

    def memory(self) -> Memory:
        """Return where layouts are kept."""
        return Memory(self._doors.engine, KIND)

    def meeting(self, number: int) -> Meeting | None:
        """Return a session as it was when first asked for; none for 0."""
        if number and number not in self._seen:
            with self._doors.engine.connect() as connection:
                self._seen[number], _ = follow(number, BEGINNING, journal.read(connection, number))
        return self._seen[number].meeting if number else None

    def known(self, *nearer: Meeting | None) -> list[Known]:
        """Return who holds each id, by the accounts, the latest session and these."""
        with self._doors.engine.connect() as connection:
            latest = sketch_in(telling(connection, max(journal.meetings(connection), default=0)))
        return known_people(accounts.names(self._doors), filter(None, (latest, *nearer)))

    def store(self, plan: Plan, target: int) -> int:
        """Write a new session, or over the `target`, and let its people in; return its number."""
        engine, now, command = self._doors.engine, Clock().now(), PlanSession(plan=plan)
        if target:
            # Whoever can write to the record from a shell is its administrator.
            seen, rights = self._seen[target], frozenset({Role.ADMINISTRATOR})
            asked = Asked(HUB_ACTOR, resumed(seen.meeting, now), standing=rights)
            made = change_session(engine, target, seen, asked, command)
        else:
            made = new_session(engine, lambda ask: ask(Asked(HUB_ACTOR, now), command))
        enrol(self._doors, made.meeting, now)
        return made.number

    def let_in(self, number: int) -> None:
        """Give an account to everybody of a session that is stored already."""
        if meeting := self.meeting(number):
            enrol(self._doors, meeting, Clock().now())

    @cached_property
    def _doors(self) -> Doors:
        engine = live_engine(self._settings.data_dir, self._settings.database_url)
        self._closing.callback(engine.dispose)
        upgrade(engine)
        return Doors(engine, load_key(self._settings.keys_dir), self._settings)
