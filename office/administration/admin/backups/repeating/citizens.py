"""Repeat what a newer office has done for citizens: erasures, objections and new codes."""

from collections import Counter
from collections.abc import Iterator
from typing import Any

from sqlalchemy import Row

from db.engine import chunked
from hub.auth.restores import Finding, Later
from hub.errors import UserError
from office.administration.admin.backups.repeating.offices import Offices
from office.casework.feedback.personal_data import erase_reporter
from office.casework.feedback.tables import reporters
from office.kit.changes import Change
from office.kit.subjects import Subject
from office.public.citizen_inbox.matters import submission_and_reporter
from office.public.citizen_inbox.tables import items
from office.public.sender_data import operations
from office.public.sender_data.queries import find_sender
from office.public.submissions import data_requests, erasure, targets
from office.public.submissions.data_requests import Kind, State
from office.public.submissions.retention import erase_content
from office.public.submissions.tables import erasure_requests, request_notes, submissions
from office.public.submissions.targets import REPORTER, SUBMISSION, RequestTarget, name_of
from office.public.subscriptions import store as following
from office.public.subscriptions.tables import subscribers, subscriptions
from office.text.privacy.tables import reissues

_DAYS = ("asked_on", "due", "in_person", "decided_on")
_REQUEST = erasure_requests.c["subject", "kind", "state", "kept", *_DAYS]
_LATER = {Kind.ERASURE: Later.ERASURE, Kind.OBJECTION: Later.OBJECTION}


def repeat_requests(offices: Offices) -> Iterator[Finding]:
    """Carry out the granted requests that the staged office lacks, and list the doubtful ones."""
    granted = erasure_requests.c.state.in_((State.ERASED, State.GRANTED))
    done = Counter((row.subject, _kind(row)) for row in offices.ours(*_REQUEST, where=granted))
    for request in offices.theirs(*_REQUEST, where=granted):
        kind, name = _kind(request), offices.senders.get(request.subject)
        done[name, kind] -= 1
        if kind is Kind.COPY or done[name, kind] >= 0:
            continue
        with offices.staged.connect() as connection:
            subject = targets.load(connection, name or request.subject)
        if subject and name and kind in _LATER:
            yield _repeat(offices, subject, request)
        elif subject:
            yield Finding(_LATER.get(kind, Later.CORRECTION), _label(subject), repeated=False)


def _kind(request: Row[Any]) -> Kind:
    return Kind(request.kind or Kind.ERASURE)  # the only kind of the earliest releases


def _label(subject: RequestTarget) -> str:
    return f"#{subject.id} · {subject.sent_on:%d/%m/%Y}"


def _repeat(offices: Offices, subject: RequestTarget, request: Row[Any]) -> Finding:
    """Enter a request and grant it. If that is refused, as without the keys, leave it waiting."""
    kind = _kind(request)
    with offices.change() as tx:
        id = data_requests.ask(tx, subject, kind, in_person=True)
        tx.update(erasure_requests, id, asked_on=request.asked_on, due=request.due)
    try:
        with offices.change() as tx:
            if kind is Kind.ERASURE:
                erasure.carry_out(tx, offices.settings, id)
            else:
                _object(tx, offices, subject, id, request.kept)
            tx.update(erasure_requests, id, **{name: getattr(request, name) for name in _DAYS})
    except UserError, ValueError:
        if kind is not Kind.ERASURE:
            return Finding(Later.OBJECTION, _label(subject), repeated=False)
        with offices.change() as tx:
            _erase_own_words(tx, subject)
        return Finding(Later.ERASURE_BEGUN, _label(subject), repeated=False)
    return Finding(_LATER[kind], _label(subject))


def _object(tx: Change, offices: Offices, subject: RequestTarget, id: int, done: list[str]) -> None:
    """Take the measures of a granted objection again. The citizen has been told already."""
    sender = find_sender(tx.connection, offices.settings, subject)
    for name, stop in operations.STOPS.items():
        if f"sender_data.stopped_{name}" in done:
            stop(tx, offices.settings, sender)
    tx.connection.execute(request_notes.delete().filter_by(id=id))
    tx.update(erasure_requests, id, state=State.GRANTED, kept=done)


def _erase_own_words(tx: Change, subject: RequestTarget) -> None:
    """Erase all that needs no key: a sender's contact, words and files."""
    submission, reporter = submission_and_reporter(tx.connection, subject.kind, subject.id)
    if reporter:
        erase_reporter(tx, reporter.id)
    if submission:
        erase_content(tx.connection, [submission], tx.now)


def repeat_expiries(offices: Offices) -> Iterator[Finding]:
    """Erase the submissions that the newer office has erased without a request."""
    is_erased = submissions.c.erased_at.is_not(None)
    erased = {row.key for row in offices.theirs(submissions.c.key, where=is_erased)}
    intact = offices.ours(submissions.c.id, submissions.c.key, where=~is_erased)
    ids = [row.id for row in intact if row.key in erased]
    for some in chunked(ids):
        with offices.change() as tx:
            found = targets.load_all(tx.connection, (name_of(SUBMISSION, id) for id in some))
            erase_content(tx.connection, some, tx.now)
        yield from (Finding(Later.ERASURE, _label(subject)) for subject in found.values())


def repeat_new_codes(offices: Offices) -> Iterator[Finding]:
    """Replace again the codes and links that were reported lost."""
    columns = reissues.c["subject", "person", "identity_check", "at"]
    known = Counter(row.subject for row in offices.ours(reissues.c.subject))
    for row in offices.theirs(*columns):
        is_letter = offices.continued and Subject.parse(row.subject).kind == "letter"
        name = row.subject if is_letter else offices.senders.get(row.subject)
        known[name] -= 1
        if name and known[name] < 0:
            with offices.change() as tx:
                tx.insert(reissues, **row._asdict() | {"subject": name})
                _copy_keys(tx, offices, Subject.parse(row.subject), Subject.parse(name))
            yield Finding(Later.CODE, f"#{Subject.parse(name).id}")


def _copy_keys(tx: Change, offices: Offices, theirs: Subject, ours: Subject) -> None:
    """Give a reporter the key of their new link. A submission's receipt opens its report too."""
    if ours.kind not in (SUBMISSION, REPORTER):
        return
    submission, reporter = submission_and_reporter(tx.connection, ours.kind, ours.id)
    if not reporter or offices.senders.get(name := name_of(REPORTER, reporter.id)) != name:
        return
    for row in offices.theirs(reporters.c.key, where=reporters.c.id == reporter.id):
        tx.connection.execute(reporters.update().filter_by(id=reporter.id).values(key=row.key))
    if ours.kind == SUBMISSION:
        for row in offices.theirs(items.c.reporter_key, where=items.c.id == theirs.id):
            tx.connection.execute(items.update().filter_by(id=submission).values(row._asdict()))


def repeat_unsubscribing(offices: Offices) -> Iterator[Finding]:
    """Erase the addresses, and end the subscriptions, that the newer office no longer has."""
    erased = offices.deleted(subscribers.c.id, subscribers.c.address_hash)
    ended = offices.deleted(subscriptions.c.id, subscriptions.c.subscriber)
    if erased or ended:
        with offices.change() as tx:
            for row in ended:
                following.stop(tx.connection, row.subscriber, row.id)
            following.erase(tx.connection, [row.id for row in erased])
        yield Finding(Later.SUBSCRIPTION, "")
