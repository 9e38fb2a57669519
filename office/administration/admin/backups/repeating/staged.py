"""Make a staged backup fit to serve. Every restore passes through `catch_up`, and no trial does."""

import logging
import sqlite3
from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from contextlib import closing, contextmanager
from pathlib import Path
from typing import NamedTuple

from sqlalchemy import Connection, inspect
from sqlalchemy.exc import SQLAlchemyError

from db.any_release import read_rows
from db.audit import audit
from db.engine import LIVE_FILE, OFFICE_FILE, live_engine, write
from db.reader import read_scope
from hub.auth import keys, restores
from hub.auth.keys import Key
from hub.auth.later_changes import LaterChanges, Lineage, Times, last_entry, lineage_of
from hub.auth.restores import HUB, Finding, Later
from hub.catalogue import LANGUAGES, text
from hub.clock import Clock
from hub.errors import UserError
from hub.record.backup_writer import BackupWriteError
from hub.record.dump import NoTool
from hub.record.integrity import NotReadable
from hub.record.replay import VerificationError
from hub.settings import Settings
from office.administration.admin.backups.repeating import (
    access,
    citizens,
    papers,
    posts,
    public,
    secrecy,
)
from office.administration.admin.backups.repeating.newer import (
    DataSource,
    later_backups,
    open_backup,
)
from office.administration.admin.backups.repeating.offices import Offices
from office.kit.changes import change
from office.kit.council.profile import call_with_profile
from office.kit.council.store import load_profile
from office.kit.database.engine import open_office
from office.kit.database.tables import changes
from office.kit.database.verify import needed_files
from office.kit.rights.closed_accounts import copy_closed_accounts
from office.sessions.documents.pipeline.erasure import discard
from office.sessions.documents.pipeline.traces import overwrite_deleted

log = logging.getLogger(__name__)

STEPS = (
    citizens.repeat_requests,
    secrecy.repeat_reports,
    citizens.repeat_expiries,
    citizens.repeat_new_codes,
    citizens.repeat_unsubscribing,
    secrecy.repeat_marks,
    secrecy.repeat_documents,
    secrecy.repeat_papers,
    secrecy.repeat_packages,
    access.repeat_api_keys,
    access.repeat_links,
    access.repeat_calendars,
    access.repeat_permits,
)
# What these take back can be given again, so only the last state of each history counts.
LAST_STATE_STEPS = (
    posts.repeat_endings,
    posts.repeat_suspensions,
    posts.repeat_secretaries,
    papers.repeat_withdrawals,
    papers.repeat_restrictions,
    papers.repeat_bars,
    public.repeat_modules,
    public.repeat_withdrawals,
    public.take_off_the_rest,  # last, so that it finds only what could not be repeated exactly
)
# The newer data is often what was damaged, and must never keep a sound backup from being restored.
_UNREADABLE = (
    *(SQLAlchemyError, sqlite3.Error, OSError, ValueError, UserError),
    *(VerificationError, BackupWriteError, NotReadable, NoTool),
)


class CaughtUp(NamedTuple):
    findings: Sequence[Finding] = ()
    new_administrator: str = ""  # the login of the one that was added, since none was left


def catch_up(folder: Path, backup: Path, places: Sequence[DataSource]) -> CaughtUp:
    """Repeat what later backups and `places` have taken back, and end the staff's sign-ins.

    `folder` holds the staged `backup`, and its keys if they are at hand. The newest place is last.
    """
    with closing(_Staged(folder)) as staged:
        staged.follow_places(places)
        staged.follow_backups(later_backups(backup), keys.read_key(folder / "keys"))
        return staged.finish()


class _Staged:
    def __init__(self, folder: Path) -> None:
        self._settings = Settings(data_dir=folder)
        self._now = Clock().now()
        self._live = live_engine(folder)
        self._office = open_office(folder)
        self._has_office = (folder / OFFICE_FILE).exists()
        self._findings: list[Finding] = []
        self._seen: Times = defaultdict(set)
        self._newer_at = 0
        self._digests: list[str] | None = None  # of the backup's changes, once its office is opened
        self._files: frozenset[str] = frozenset()  # that it needed then
        self._followed: set[str] = set()  # the changes of the offices that were read in full
        self._has_continued = False  # whether one of them went on from the backup
        self._knows_the_end = False  # whether that was the office itself, and not a backup of it
        with self._live.connect() as connection:
            self._had_administrator = restores.has_administrator(connection, or_closed=True)

    def close(self) -> None:
        self._live.dispose()
        self._office.dispose()

    def follow_places(self, places: Sequence[DataSource]) -> None:
        is_newest = True
        for place in reversed(places):
            if self.follow(place) in (Lineage.FORKED, Lineage.CONTINUED) and is_newest:
                self._knows_the_end = self._has_continued and not self._is_damaged()
                is_newest = False

    def _is_damaged(self, name: str = "") -> bool:
        """Return whether the named source, or else any so far, could not be read in full."""
        damaged = {found.subject for found in self._findings if found.kind is Later.UNREADABLE}
        return name in damaged if name else bool(damaged)

    def follow_backups(self, later: Sequence[Path], key: Key | None) -> None:
        """Follow the newest backup and, by halving, the last that went on from the staged one.

        They differ if an earlier restore has gone back in between, or the newest is damaged.
        """
        low, high, at = 0, len(later), len(later) - 1
        while low < high:
            continued = False
            with self._noting_damage(later[at].name), open_backup(later[at], key) as place:
                continued = self.follow(place, later[at].name) is Lineage.CONTINUED
            low, high = (at + 1, high) if continued else (low, at)
            at = (low + high) // 2

    def follow(self, place: DataSource, name: str = "") -> Lineage:
        """Repeat what one source has taken back, and return how it relates to the backup."""
        name = name or ("PostgreSQL" if place.database_url else place.folder.name)
        lineage = Lineage.FOREIGN
        if place.has(LIVE_FILE):
            with self._noting_damage(name):
                lineage = self._follow_record(place)
        if lineage is not Lineage.OLDER and place.has(OFFICE_FILE) and self._has_office:
            with self._noting_damage(name), read_scope(self._office):
                profile = load_profile(self._office)
                call_with_profile(profile, self._follow_office, place, lineage, name)
        return lineage

    def _follow_record(self, place: DataSource) -> Lineage:
        with place.connect(LIVE_FILE) as newer, write(self._live) as restored:
            if not inspect(newer).has_table(audit.name):  # a new database
                return Lineage.FOREIGN
            lineage = lineage_of(newer, restored)
            if lineage not in (Lineage.FORKED, Lineage.CONTINUED):
                return lineage
            findings = LaterChanges(restored, newer, self._seen, self._now).repeat()
            findings = [finding for finding in findings if finding not in self._findings]
            self._newer_at = max(self._newer_at, last_entry(newer).at)
            for finding in findings:
                restores.record_finding(restored, finding, self._now)
        self._findings += findings
        return lineage

    def _follow_office(self, place: DataSource, lineage: Lineage, name: str) -> None:
        if self._digests is None:
            with self._office.connect() as connection:
                self._digests = _digests_of(connection)
                self._files = needed_files(connection)
        with place.connect(OFFICE_FILE) as newer:
            theirs = _digests_of(newer)
            if self._digests and theirs[:1] != self._digests[:1] and lineage is Lineage.FOREIGN:
                return
            # An office that was lost and begun anew has not deleted what it lacks.
            has_all = theirs[: len(self._digests)] == self._digests
            has_tables = inspect(newer).has_table(changes.name)
            continued = has_tables and has_all and lineage is Lineage.CONTINUED
            shared = len(set(theirs).intersection(self._digests))  # each is chained to the last
            offices = Offices(self._office, self._settings, newer, continued, self._now, shared)
            is_outdated = not self._followed.isdisjoint(theirs[-1:])
            for step in STEPS if is_outdated else (*STEPS, *LAST_STATE_STEPS):
                with self._noting_damage(name):
                    self._note_all(step(offices))
                newer.rollback()  # PostgreSQL answers nothing more after an error
        if not self._is_damaged(name):
            self._followed.update(theirs)
            self._has_continued |= continued

    def _note_all(self, findings: Iterable[Finding]) -> None:
        for finding in findings:
            if finding not in self._findings:
                self._findings.append(finding)
                with write(self._live) as connection:
                    restores.record_finding(connection, finding, self._now)

    @contextmanager
    def _noting_damage(self, name: str) -> Iterator[None]:
        try:
            yield
        except _UNREADABLE as error:
            log.info("newer data is not followed: %s", type(error).__name__)
            self._note_all([Finding(Later.UNREADABLE, name, repeated=False)])

    def finish(self) -> CaughtUp:
        if self._findings and self._has_office:
            with self._noting_damage(OFFICE_FILE):
                self._tidy_office()
        if self._has_office and not self._knows_the_end:
            with self._noting_damage(OFFICE_FILE), change(self._office, HUB, self._now) as tx:
                public.hold_portal(tx)
        login = ""
        with write(self._live) as connection:
            if self._had_administrator and not restores.has_administrator(connection):
                name = text(LANGUAGES[0], "cli.administrator")
                login = restores.add_administrator(connection, name, self._now)
            restores.end_staff_sign_ins(connection, self._now, self._newer_at)
        return CaughtUp(self._findings, login)

    def _tidy_office(self) -> None:
        """Tell it the closed accounts, and drop its erased files before they are copied back."""
        with self._office.connect() as connection:
            copy_closed_accounts(self._live, connection)
            erased = self._files - needed_files(connection)
        discard(self._office, self._settings, erased)
        overwrite_deleted(self._office)


def _digests_of(office: Connection) -> list[str]:
    return [row.digest for row in read_rows(office, changes.c.digest)]
