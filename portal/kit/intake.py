"""The one way in for reports: limits, proof of work, photos, and a commit in groups."""

from __future__ import annotations

import io
from contextlib import ExitStack
from functools import cached_property
from itertools import chain
from typing import TYPE_CHECKING, NamedTuple

from msgspec.structs import replace

from hub.auth.limits import network
from hub.meeting.base import Refused
from office.feedback import identity, receiving, records, switches
from office.feedback.photos.keeping import plain
from office.kit.changes import change_within
from office.kit.files.content import Facts, announce_files, facts_of, put_file, vouch_for
from portal.kit.together import Together
from portal.kit.work import KEY, proves

if TYPE_CHECKING:
    from collections.abc import Iterator, Sequence
    from contextlib import AbstractContextManager

    from sqlalchemy import Connection, Engine, RowMapping

    from hub.auth.keys import Key
    from hub.settings import Settings
    from office.feedback.receiving import Report
    from office.feedback.switches import Switches
    from office.kit.changes import Change
    from portal.kit.visit import Visit

    Limited = Sequence[tuple[str, int, str]]  # each limit's name, its tries an hour, and whose

A_DEVICE = 12  # reports an hour
PLAIN_IN_ALL = 30  # all addresses together send so many times what one may send without proof


class Arrival(NamedTuple):
    report: Report
    case: int  # that it joins
    now: int


class Sent(NamedTuple):
    case: RowMapping
    at: int
    decides: bool  # false for somebody who has joined the case


class Standing(NamedTuple):
    """What a key has sent before, and whether reports are taken."""

    sent: Sent | None
    switches: Switches


def standing(connection: Connection, key: str) -> Standing:
    sent = None
    if who := identity.reporter_by(connection, key):
        sent = Sent(records.read(connection, who["feedback"]), who["at"], who["decides"])
    return Standing(sent, switches.read(connection))


class Intake:
    """Both ways return the case after its commit. A key that has come before costs nothing."""

    def __init__(self, office: Engine, settings: Settings) -> None:
        self._office, self._settings = office, settings
        self._together = Together(office)

    def report(
        self,
        visit: Visit,
        report: Report,
        photos: Sequence[bytes] = (),
        limits: Limited = (),
        found: Standing | None = None,
    ) -> RowMapping:
        """An app with a key brings `limits` of its own, in place of an address's.

        A page that has asked for the key's `standing` passes it on: a flood pays for each query.
        """
        known = self._known(report.key, found)
        return known or self._take(visit, report, photos, None, limits)

    def join(
        self, visit: Visit, case: int, report: Report, photos: Sequence[bytes] = ()
    ) -> RowMapping:
        return self._known(report.key, None) or self._take(visit, report, photos, case, ())

    def _known(self, key: str, found: Standing | None) -> RowMapping | None:
        if not KEY.fullmatch(key):
            raise Refused("kit.bad_key")
        if found is None:
            with self._office.connect() as connection:
                found = standing(connection, key)
        if not (found.sent or found.switches.takes_reports):
            raise Refused("kit.not_taking")
        return found.sent.case if found.sent else None

    def _take(
        self, visit: Visit, report: Report, photos: Sequence[bytes], case: int | None, own: Limited
    ) -> RowMapping:
        if len(photos) > receiving.MOST_PHOTOS:
            raise Refused("kit.many_photos", most=receiving.MOST_PHOTOS)
        self._admit(visit, own or list(self._limits(visit, report.key)))
        kept = replace(report, photos=self._keep(photos, visit.now)) if photos else report
        work = self._receive if case is None else self._join
        return self._together.write(work, Arrival(kept, case or 0, visit.now))

    def _admit(self, visit: Visit, limited: Limited) -> None:
        """Use up one try of every limit, or of none."""
        limits = visit.portal.limits
        with ExitStack() as taken:
            for limit in limited:
                limits.take(*limit, visit.now)
                taken.callback(limits.give_back, *limit)
            taken.pop_all()

    def _limits(self, visit: Visit, key: str) -> Iterator[tuple[str, int, str]]:
        settings, address = self._settings, network(visit.address)
        if not proves(key, visit.form.get("proof", ""), settings.portal_work_bits):
            yield "plain", settings.portal_plain_reports_hour, address
            yield "plain in all", settings.portal_plain_reports_hour * PLAIN_IN_ALL, ""
            return
        yield "address", settings.portal_reports_hour, address
        yield "device", A_DEVICE, visit.form.get("device", "")[:64] or address

    def _keep(self, photos: Sequence[bytes], now: int) -> tuple[str, ...]:
        """The rows come first, so that the clean-up finds the files of a report that failed."""
        files = [io.BytesIO(plain(self._settings, it)) for it in photos]
        facts = [facts_of(it, now) for it in files]
        self._together.write(_announce, facts)
        for one, file in zip(facts, files, strict=True):
            put_file(self._settings, one.digest, file)
        return tuple(dict.fromkeys(it.digest for it in facts))

    def _receive(self, connection: Connection, group: list[Arrival]) -> list[RowMapping]:
        with _change_for(connection, group) as c:
            return receiving.receive_all(c, self.seal, [it.report for it in group])

    def _join(self, connection: Connection, group: list[Arrival]) -> list[RowMapping]:
        with _change_for(connection, group) as c:
            return [receiving.join(c, self.seal, it.case, it.report) for it in group]

    @cached_property
    def seal(self) -> Key:
        return identity.key_of(self._settings)


def _announce(connection: Connection, group: list[list[Facts]]) -> list[None]:
    announce_files(connection, chain(*group))
    return [None] * len(group)


def _change_for(connection: Connection, group: list[Arrival]) -> AbstractContextManager[Change]:
    if digests := [digest for it in group for digest in it.report.photos]:
        vouch_for(connection, *digests)
    return change_within(connection, receiving.CITIZEN, max(it.now for it in group))
