"""What a request about personal data concerns: a submission, or one person's share of a report."""

import re
from collections import defaultdict
from collections.abc import Callable, Iterable, Sequence
from datetime import date

from msgspec import Struct
from sqlalchemy import Connection, select

from hub.clock import localtime
from hub.errors import UserError
from hub.settings import Settings
from office.casework.feedback import identity
from office.casework.feedback.links import find_key_holder
from office.casework.feedback.personal_data import erase_reporter
from office.casework.feedback.rules import OPEN, code_in
from office.casework.feedback.store import find_by_code
from office.casework.feedback.tables import Reporter, cases, reporters
from office.kit.changes import Change
from office.kit.database.records import fetch_all, fetch_first
from office.kit.hooks import Hook, Reach
from office.kit.registry import implementations_of
from office.kit.subjects import Subject as ParsedSubject
from office.public.submissions import store
from office.public.submissions.codes import submission_in
from office.public.submissions.retention import erase_content
from office.public.submissions.tables import Submission, submissions
from office.public.submissions.tracks import tracks

SUBMISSION, REPORTER = "submission", "reporter"
_REPORT_LINK = re.compile(r"/feedback/([0-9]+)")
# Called with `submission` or `reporter` and its id, before that is erased on request.
# This hook and the next return the keys that explain what stays.
ERASING_SENDER: Hook[Callable[[Change, Settings, str, int], Sequence[str]]] = Hook(Reach.SECRECY)
REPORTER_ERASED: Hook[Callable[[Change, Settings, int], Sequence[str]]] = Hook(Reach.SECRECY)


class RequestTarget(Struct, frozen=True):
    """The submission or the reporter that a request concerns.

    It holds nothing that a citizen typed, since that may be a denunciation.
    """

    kind: str
    id: int
    title: str  # a catalogue key
    sent_on: date
    is_open: bool

    @property
    def name(self) -> str:
        return name_of(self.kind, self.id)


class _ReporterWithState(Reporter, frozen=True):
    state: str  # of their case


def name_of(kind: str, id: int) -> str:
    """Return the name under which requests refer to a target, such as `submission:12`."""
    return f"{kind}:{id}"


def load(connection: Connection, name: str) -> RequestTarget | None:
    """Return the target with this name, or None if it no longer exists.

    That happens when a report's import was undone, or a track's slice was withdrawn.
    """
    return load_all(connection, [name]).get(name)


def load_all(connection: Connection, names: Iterable[str]) -> dict[str, RequestTarget]:
    """Return by name the targets that still exist."""
    ids = defaultdict(list)
    for parsed in map(ParsedSubject.parse, names):
        ids[parsed.kind].append(parsed.id)
    found = []
    if REPORTER in ids:
        query = select(reporters, cases.c.state).join_from(reporters, cases)
        query = query.where(reporters.c.id.in_(ids[REPORTER]))
        reported = fetch_all(connection, _ReporterWithState, query)
        found += [_of_reporter(reporter, reporter.state) for reporter in reported]
    if SUBMISSION in ids:
        wanted = select(submissions).where(submissions.c.id.in_(ids[SUBMISSION]))
        sent = fetch_all(connection, Submission, wanted)
        found += [_of_submission(submission) for submission in sent if submission.track in tracks()]
    return {target.name: target for target in found}


def find(
    connection: Connection, settings: Settings, typed: str, *, in_person: bool
) -> RequestTarget:
    """Return what a receipt's code or a report's link opens.

    A report's code is public, so it is enough only if a clerk has checked who asks.
    """
    linked = _REPORT_LINK.search(typed)
    code = code_in(linked[1] if linked else typed)
    case = find_by_code(connection, code) if code else None
    if case is None:
        target = load(connection, name_of(SUBMISSION, submission_in(connection, settings, typed)))
        if target is None:
            raise UserError("submissions.unknown_code")
        return target
    reporter = find_key_holder(connection, identity.key_of(settings), case.id, typed)
    if reporter is None and in_person:
        first = select(reporters).filter_by(feedback=case.id, decides=True)
        reporter = fetch_first(connection, Reporter, first.order_by(reporters.c.id))
    if reporter is None:
        raise UserError("submissions.needs_link")
    return _of_reporter(reporter, case.state)


def erase(tx: Change, settings: Settings, target: RequestTarget) -> list[str]:
    """Erase a target, and return the catalogue keys that say what was erased and what stays."""
    hooks = implementations_of(ERASING_SENDER)
    mentions = [key for masking in hooks for key in masking(tx, settings, target.kind, target.id)]
    if target.kind == REPORTER:
        outcome = erase_reporter(tx, target.id)
        for hook in implementations_of(REPORTER_ERASED):
            outcome += hook(tx, settings, target.id)
    else:
        submission = store.get(tx.connection, target.id)
        assert submission is not None
        outcome = list(tracks()[submission.track].erase(tx, settings, target.id))
        outcome += erase_content(tx.connection, [target.id], tx.now)
    return list(dict.fromkeys([*outcome, *mentions, "submissions.kept_dates"]))


def _of_submission(submission: Submission) -> RequestTarget:
    title = f"{tracks()[submission.track].words}_title"
    return RequestTarget(
        SUBMISSION,
        submission.id,
        title,
        localtime(submission.at).date(),
        submission.closed_at is None,
    )


def _of_reporter(reporter: Reporter, state: str) -> RequestTarget:
    sent_on = localtime(reporter.at).date()
    return RequestTarget(REPORTER, reporter.id, "submissions.report_title", sent_on, state in OPEN)
