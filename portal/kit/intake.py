"""Accept what citizens send: check rate limits and proof of work, store files, and commit.

The key is a random value that identifies one form, so that a repeat is stored once.
"""

import io
from collections.abc import Callable, Iterator, Sequence
from contextlib import AbstractContextManager, ExitStack
from contextvars import Context, copy_context
from functools import cached_property
from hashlib import sha256
from itertools import chain
from typing import TYPE_CHECKING, NamedTuple

from msgspec import json
from msgspec.structs import replace
from sqlalchemy import Connection, Engine

from hub.auth.keys import Key
from hub.auth.limits import address_key
from hub.errors import UserError
from hub.settings import Settings
from office.casework.feedback import identity, intake, store, switches
from office.casework.feedback.intake import Report
from office.casework.feedback.photos.storage import prepare_photo
from office.casework.feedback.switches import Switches
from office.casework.feedback.tables import FeedbackCase
from office.kit.changes import Change, change_within
from office.kit.files.content import FileInfo, inspect_file, mark_intact, put_file, register_files
from office.public.submissions import store as submissions
from office.public.submissions.files import save_sealed
from office.public.submissions.store import Content, NewSubmission, SealedFile
from office.sessions.documents.pipeline.erasure import discard
from portal.kit.group_commit import GroupWriter
from portal.kit.proof_of_work import KEY, is_valid_proof

if TYPE_CHECKING:
    from portal.kit.requests import PortalRequest


type LimitRules = Sequence[tuple[str, int, str]]  # name, requests per hour, client

REPORTS_PER_DEVICE = 12  # reports an hour
UNPROVEN_TOTAL_FACTOR = 30  # the total limit without proof, as a multiple of one address's
SERIES_FACTOR = 4  # such as comments on the articles of a draft


class PendingReport(NamedTuple):
    report: Report
    case: int  # the case to join, or 0
    now: int


class PendingSubmission(NamedTuple):
    new: NewSubmission
    record: Callable[[Change, int], None]
    context: Context  # holds the council's profile, which the writer's thread lacks


class PreviousReport(NamedTuple):
    case: FeedbackCase
    at: int
    decides: bool  # false for somebody who has joined the case


class KeyStatus(NamedTuple):
    """The earlier submission with a key, if any, and whether reports are accepted."""

    sent: PreviousReport | None
    switches: Switches


def read_key_status(connection: Connection, key: str) -> KeyStatus:
    """Return the report that was already sent with a key, if any, and the office's switches."""
    sent = None
    if reporter := identity.find_reporter_by_key(connection, key):
        sent = PreviousReport(
            store.get_case(connection, reporter.feedback), reporter.at, reporter.decides
        )
    return KeyStatus(sent, switches.read(connection))


class Intake:
    """Stores citizens' reports and submissions.

    `report`, `join` and `submit` return once their work is committed. All are idempotent: a
    repeated key returns its first result and counts against no rate limit.
    """

    def __init__(self, office: Engine, settings: Settings) -> None:
        self._office = office
        self._settings = settings
        self._writer = GroupWriter(office)

    def report(
        self,
        request: PortalRequest,
        report: Report,
        photos: Sequence[bytes] = (),
        limits: LimitRules = (),
        found: KeyStatus | None = None,
    ) -> FeedbackCase:
        """Open a case for a report.

        `limits` replaces the default rate limits, for an app with an API key. A caller that has
        already read the key's status passes it as `found`, which saves queries under load.
        """
        existing = self._existing_case(report.key, found)
        return existing or self._accept(request, report, photos, None, limits)

    def join(
        self, request: PortalRequest, case: int, report: Report, photos: Sequence[bytes] = ()
    ) -> FeedbackCase:
        return self._existing_case(report.key, None) or self._accept(
            request, report, photos, case, ()
        )

    def submit(
        self,
        request: PortalRequest,
        track: str,
        content: Content,
        record: Callable[[Change, int], None],
        files: Sequence[bytes] = (),
        *,
        series: bool = False,
    ) -> int:
        """Store a submission under the form's `key`, and return its id.

        `record` gets that id in the same change. It adds the track's own rows, or refuses.
        `series` gives a larger allowance, for forms of which one citizen sends several in a row.
        """
        key, existing = self._submission_key(request.form.get("key", ""), content, files)
        if existing:
            return existing
        rules = list(self._default_limits(request, key, SERIES_FACTOR if series else 1))
        self._consume_limits(request, rules)
        sealed: list[SealedFile] = []
        try:
            for file in files:
                sealed += [save_sealed(self._office, self._settings, file, request.now)]
            new = submissions.NewSubmission(
                track=track,
                key=key,
                content=content,
                language=request.language,
                at=request.now,
                files=sealed,
            )
            pending = PendingSubmission(new, record, copy_context())
            submission, is_new = self._writer.write(self._submit, pending)
        except UserError as error:
            if error.reason != "kit.busy":  # after that, the submission may still be written
                self._take_back(request, rules, sealed)
            raise
        if not is_new:
            self._take_back(request, rules, sealed)
        return submission

    def limit(self, request: PortalRequest) -> None:
        """Count a form against the limits that all citizens' forms share."""
        rules = self._default_limits(request, request.form.get("key", ""))
        self._consume_limits(request, list(rules))

    def _submission_key(
        self, key: str, content: Content, files: Sequence[bytes]
    ) -> tuple[str, int | None]:
        """Return the key under which to store a form, and the submission that already has it.

        The back key can bring a sent form back with its key. If the citizen has changed it, it is
        a new submission. Its key is derived, so the old proof of work does not count again.
        """
        if not KEY.fullmatch(key):
            raise UserError("kit.bad_key")
        seal, sizes = submissions.key_of(self._settings), [len(file) for file in files]
        with self._office.connect() as connection:
            existing = submissions.find_by_key(connection, key)
            if existing and submissions.differs(connection, seal, existing, content, sizes):
                key = sha256(json.encode([key, content, sizes])).hexdigest()
                existing = submissions.find_by_key(connection, key)
        return key, existing

    def _submit(
        self, connection: Connection, group: list[PendingSubmission]
    ) -> list[tuple[int, bool]]:
        """Store a group of submissions in one change.

        Return each one's id, and whether it is new.
        """
        seal = submissions.key_of(self._settings)
        now = max(pending.new.at for pending in group)
        results = []
        with change_within(connection, intake.CITIZEN, now) as tx:
            for new, record, context in group:
                twin = submissions.find_by_key(connection, new.key)  # sent twice at once
                submission = twin or submissions.add(connection, seal, new)
                if not twin:
                    context.run(record, tx, submission)
                results.append((submission, not twin))
        return results

    def _take_back(
        self, request: PortalRequest, rules: LimitRules, sealed: Sequence[SealedFile]
    ) -> None:
        for rule in rules:
            request.portal.limits.give_back(*rule)
        if sealed:
            discard(self._office, self._settings, [file.digest for file in sealed])

    def _existing_case(self, key: str, status: KeyStatus | None) -> FeedbackCase | None:
        """Return the case that a key has already made. Refuse a new key while reports are off."""
        if not KEY.fullmatch(key):
            raise UserError("kit.bad_key")
        if status is None:
            with self._office.connect() as connection:
                status = read_key_status(connection, key)
        if not (status.sent or status.switches.takes_reports):
            raise UserError("kit.not_taking")
        return status.sent.case if status.sent else None

    def _accept(
        self,
        request: PortalRequest,
        report: Report,
        photos: Sequence[bytes],
        case: int | None,
        limits: LimitRules,
    ) -> FeedbackCase:
        """Check the limits, store the photos, and open a case or join `case`."""
        if len(photos) > intake.MOST_PHOTOS:
            raise UserError("kit.many_photos", most=intake.MOST_PHOTOS)
        self._consume_limits(request, limits or list(self._default_limits(request, report.key)))
        if photos:
            report = replace(report, photos=self._store_photos(photos, request.now))
        work = self._receive if case is None else self._join
        return self._writer.write(work, PendingReport(report, case or 0, request.now))

    def _consume_limits(self, request: PortalRequest, rules: LimitRules) -> None:
        """Count the request against all limits, or against none if one is exceeded."""
        limits = request.portal.limits
        with ExitStack() as rollback:
            for limit in rules:
                limits.take(*limit, request.now)
                rollback.callback(limits.give_back, *limit)
            rollback.pop_all()

    def _default_limits(
        self, request: PortalRequest, key: str, factor: int = 1
    ) -> Iterator[tuple[str, int, str]]:
        """Yield the rate limits for a form. They are tighter without a valid proof of work."""
        settings = self._settings
        address = address_key(request.address)
        if not is_valid_proof(key, request.form.get("proof", ""), settings.portal_work_bits):
            yield "plain", settings.portal_plain_reports_hour * factor, address
            yield "plain in all", settings.portal_plain_reports_hour * UNPROVEN_TOTAL_FACTOR, ""
            return
        yield "address", settings.portal_reports_hour, address
        yield "device", REPORTS_PER_DEVICE * factor, request.form.get("device", "")[:64] or address

    def _store_photos(self, photos: Sequence[bytes], now: int) -> tuple[str, ...]:
        """Store photos and return their digests.

        The rows are written first, so that the clean-up finds the files of a failed report.
        """
        files = [
            io.BytesIO(prepare_photo(self._settings, photo, for_citizen=True)) for photo in photos
        ]
        facts = [inspect_file(file, now) for file in files]
        self._writer.write(_register_photos, facts)
        for file_facts, file in zip(facts, files, strict=True):
            put_file(self._settings, file_facts.digest, file)
        return tuple(dict.fromkeys(file_facts.digest for file_facts in facts))

    def _receive(self, connection: Connection, group: list[PendingReport]) -> list[FeedbackCase]:
        with _change_for(connection, group) as tx:
            return intake.receive_all(tx, self.seal, [pending.report for pending in group])

    def _join(self, connection: Connection, group: list[PendingReport]) -> list[FeedbackCase]:
        with _change_for(connection, group) as tx:
            return [intake.join(tx, self.seal, pending.case, pending.report) for pending in group]

    @cached_property
    def seal(self) -> Key:
        return identity.key_of(self._settings)


def _register_photos(connection: Connection, group: list[list[FileInfo]]) -> list[None]:
    """Insert the file rows for a group's photos. `GroupWriter` needs a result for each item."""
    register_files(connection, chain(*group))
    return [None] * len(group)


def _change_for(
    connection: Connection, group: list[PendingReport]
) -> AbstractContextManager[Change]:
    """Mark a group's photos as stored whole, and return the change that writes its reports."""
    if digests := [digest for pending in group for digest in pending.report.photos]:
        mark_intact(connection, *digests)
    return change_within(connection, intake.CITIZEN, max(pending.now for pending in group))
