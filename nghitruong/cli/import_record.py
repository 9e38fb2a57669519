"""The record as an import from the shell uses it; a hub may be serving it meanwhile."""

from contextlib import ExitStack
from functools import cached_property, partial

from msgspec.structs import replace
from sqlalchemy import Engine, inspect
from sqlalchemy.exc import SQLAlchemyError

from db import journal
from db.engine import OFFICE_FILE, live_engine, office_engine
from db.migrate import upgrade
from db.summaries import read_outline_rows
from hub.app.operations import SubmitCommand, change_session, create_session, enrol
from hub.app.session_index import SessionIndex
from hub.auth import accounts, recovery
from hub.auth.audit import shell_user
from hub.auth.keys import load_key
from hub.auth.service import AuthService
from hub.batch import EMPTY_CHECKPOINT, Checkpoint, replay_rows
from hub.clock import Clock, localtime
from hub.meeting.base import HUB_ACTOR, CommandContext
from hub.meeting.people import Role
from hub.meeting.sitting.clock_checks import resumed
from hub.meeting.sitting.outline import Outline
from hub.meeting.sitting.session import Plan, PlanSession
from hub.meeting.state.meeting import Meeting
from hub.record.sketch import sketch_in
from hub.settings import Settings
from nghitruong.cli import has_record
from office.council.roster.queries import roster_on, roster_spans
from office.council.roster.rules import Roster
from office.kit.preview.layouts import LayoutStore
from office.kit.tabular.review import Layout
from office.sessions.session.importing.labels import KIND
from office.sessions.session.importing.placement import (
    NO_ROSTER,
    Placement,
    RosterDays,
    lists_offered,
)
from office.sessions.session.matching.rules import ExistingPerson, existing_people
from office.sessions.session.membership.queries import known_people
from office.sessions.session.settings.rule_set import RuleSet
from office.sessions.session.settings.store import COUNCIL, saved_rules


class ImportRecord:
    """Where there is no record yet, none is made for an import that ends with a question."""

    def __init__(self, settings: Settings, closing: ExitStack) -> None:
        self._settings, self._closing = settings, closing
        self._exists = has_record(settings)
        self._seen: dict[int, Checkpoint] = {}

    def outlines(self) -> dict[int, Outline]:
        """Return every stored session in a few lines, without the bodies' meetings."""
        stored = SessionIndex(self._doors.engine).outlines() if self._exists else {}
        return {number: outline for number, outline in stored.items() if outline.host is None}

    def begin(self) -> None:
        """Make an empty record where there is none, as a hub's first start does."""
        self._exists = bool(self._doors)

    def layouts(self) -> dict[str, Layout]:
        """Return the layouts of earlier imports."""
        return self.memory().recall() if self._exists else {}

    def memory(self) -> LayoutStore:
        """Return where layouts are kept."""
        return LayoutStore(self._doors.engine, KIND)

    def meeting(self, number: int) -> Meeting | None:
        """Return a session as it was when first asked for; none for 0."""
        if number and number not in self._seen:
            with self._doors.engine.connect() as connection:
                self._seen[number], _ = replay_rows(
                    number, EMPTY_CHECKPOINT, journal.read(connection, number)
                )
        return self._seen[number].meeting if number else None

    def known(self, placement: Placement, *nearer: Meeting | None) -> list[ExistingPerson]:
        """Return who holds each id, by accounts, roster, the latest session and these."""
        number = next(iter(lists_offered(self.outlines())), 0)
        with self._doors.engine.connect() as connection:
            latest = sketch_in(read_outline_rows(connection, number))
        names = accounts.names(self._doors)
        if not self.roster_days.spans:
            return existing_people(
                names, filter(None, (latest, *nearer)), placement.plan.session.term
            )
        day = placement.roster_day or self.roster_days.today
        with self._office.connect() as connection:
            return known_people(connection, names, placement.plan, day, (latest, *nearer))

    @cached_property
    def roster_days(self) -> RosterDays:
        """The days with a roster. The office's database is neither created nor migrated here."""
        if not self._has_office:
            return NO_ROSTER
        try:
            with self._office.connect() as connection:
                return RosterDays(roster_spans(connection), localtime(Clock().now()).date())
        except SQLAlchemyError:  # from before rosters, or damaged: the import then asks whose list
            return NO_ROSTER

    def roster(self, placement: Placement) -> Roster | None:
        if placement.roster_day is None:
            return None
        with self._office.connect() as connection:
            return roster_on(connection, placement.roster_day, accounts.names(self._doors))

    def store(self, plan: Plan, target: int) -> int:
        """Write a new session, or over the `target`, and let its people in; return its number."""
        engine, now = self._doors.engine, Clock().now()
        if target:
            # Whoever can write to the record from a shell is its administrator.
            seen, rights = self._seen[target], frozenset({Role.ADMINISTRATOR})
            context = CommandContext(
                HUB_ACTOR,
                resumed(seen.meeting, now),
                standing=rights,
                requested_by=shell_user().actor,
            )
            stored_session = change_session(engine, target, seen, context, PlanSession(plan=plan))
        else:
            stored_session = create_session(
                engine, partial(_plan_new, plan, self._council_rules(), now)
            )
        enrol(self._doors, stored_session.meeting, now, shell_user())
        return stored_session.number

    def let_in(self, number: int) -> None:
        """Give an account to everybody of a session that is stored already."""
        if meeting := self.meeting(number):
            enrol(self._doors, meeting, Clock().now(), shell_user())

    def _council_rules(self) -> RuleSet | None:
        if not self._has_office:
            return None
        try:
            with self._office.connect() as connection:
                return saved_rules(connection, COUNCIL)
        except SQLAlchemyError:  # not migrated yet: the plan has the last session's rules
            return None

    @property
    def _has_office(self) -> bool:
        return bool(self._settings.database_url) or (self._settings.data_dir / OFFICE_FILE).exists()

    @cached_property
    def _office(self) -> Engine:
        engine = office_engine(self._settings.data_dir, self._settings.database_url)
        self._closing.callback(engine.dispose)
        return engine

    @cached_property
    def _doors(self) -> AuthService:
        engine = live_engine(self._settings.data_dir, self._settings.database_url)
        self._closing.callback(engine.dispose)
        is_new = not inspect(engine).get_table_names()
        upgrade(engine)
        key = load_key(self._settings.keys_dir)
        if is_new:
            recovery.encrypt_once_printed(self._settings.keys_dir)
        return AuthService(engine, key, self._settings)


def _plan_new(plan: Plan, rules: RuleSet | None, now: int, submit: SubmitCommand) -> None:
    rules = rules or RuleSet(plan.settings, plan.rules)
    context = CommandContext(
        HUB_ACTOR, now, standing=frozenset({Role.ADMINISTRATOR}), requested_by=shell_user().actor
    )
    submit(context, PlanSession(plan=replace(plan, settings=rules.settings, rules=rules.rules)))
    for command in replace(rules, citations={}).commands_to(rules):
        submit(context, command)
