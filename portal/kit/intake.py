"""The one way in for reports: limits, proof of work, photos, and a commit in groups."""

from __future__ import annotations

import io
from contextlib import ExitStack
from functools import cached_property
from typing import TYPE_CHECKING

from msgspec.structs import replace

from hub.auth.limits import network
from hub.meeting.base import Refused
from office.feedback import identity, receiving, records
from office.feedback.photos.keeping import plain
from office.feedback.switches import takes_reports
from office.feedback.timing import Timing
from office.kit.changes import change_within
from office.kit.files.content import announce_file, put_file, vouch_for
from portal.kit.together import Together
from portal.kit.work import KEY, proves

if TYPE_CHECKING:
    from collections.abc import Iterator, Sequence

    from sqlalchemy import Connection, Engine, RowMapping

    from hub.auth.keys import Key
    from hub.settings import Settings
    from office.feedback.receiving import Report
    from portal.kit.visit import Visit

    Limited = Sequence[tuple[str, int, str]]  # each limit's name, its tries an hour, and whose

A_DEVICE = 12  # reports an hour
PLAIN_IN_ALL = 30  # all addresses together send so many times what one may send without proof


class Intake:
    """Both ways return the case after its commit. A key that has come before costs nothing."""

    def __init__(self, office: Engine, settings: Settings) -> None:
        self._office, self._settings = office, settings
        self._together = Together(office)
        self._timing: tuple[object, Timing] | None = None

    def report(
        self, visit: Visit, report: Report, photos: Sequence[bytes] = (), limits: Limited = ()
    ) -> RowMapping:
        """An app with a key brings `limits` of its own, in place of an address's."""
        return self._take(visit, report, photos, None, limits)

    def join(
        self, visit: Visit, case: int, report: Report, photos: Sequence[bytes] = ()
    ) -> RowMapping:
        return self._take(visit, report, photos, case, ())

    def _take(
        self, visit: Visit, report: Report, photos: Sequence[bytes], case: int | None, own: Limited
    ) -> RowMapping:
        if not KEY.fullmatch(report.key):
            raise Refused("kit.bad_key")
        with self._office.connect() as connection:
            if known := identity.reporter_by(connection, report.key):
                return records.read(connection, known["feedback"])
            if not takes_reports(connection):
                raise Refused("kit.not_taking")
        if len(photos) > receiving.MOST_PHOTOS:
            raise Refused("kit.many_photos", most=receiving.MOST_PHOTOS)
        self._admit(visit, own or list(self._limits(visit, report.key)))
        kept = replace(report, photos=self._keep(photos, visit.now)) if photos else report
        return self._together.write(lambda it: self._write(it, kept, case, visit.now))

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
        digests = self._together.write(lambda to: [announce_file(to, it, now) for it in files])
        for digest, file in zip(digests, files, strict=True):
            put_file(self._settings, digest, file)
        return tuple(dict.fromkeys(digests))

    def _write(
        self, connection: Connection, report: Report, case: int | None, now: int
    ) -> RowMapping:
        if report.photos:
            vouch_for(connection, *report.photos)
        with change_within(connection, receiving.CITIZEN, now) as c:
            if case is None:
                return receiving.receive(c, self._seal, report, self._timing_in(connection))
            return receiving.join(c, self._seal, case, report)

    def _timing_in(self, connection: Connection) -> Timing:
        """The calendar is read once for a group."""
        group = connection.get_transaction()
        if self._timing is None or self._timing[0] is not group:
            self._timing = group, Timing(connection)
        return self._timing[1]

    @cached_property
    def _seal(self) -> Key:
        return identity.key_of(self._settings)
