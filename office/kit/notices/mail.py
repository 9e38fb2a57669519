"""The jobs that mail notices: one for each person and time of mailing."""

from collections.abc import Iterator, Sequence
from datetime import date
from typing import Any, NamedTuple

from msgspec import Struct
from sqlalchemy import ColumnElement, Connection, Select, func, select, update

from db.engine import write
from hub.catalogue import text
from hub.clock import localtime
from hub.errors import UserError
from hub.meeting.base import SECOND
from hub.web.requests import PageRequest
from office.kit.council.modules import is_link_off, topics_off
from office.kit.council.workspace import COUNCIL_WORK, DELEGATION_WORK, call_in_workspace
from office.kit.database.records import fetch_all, fetch_first
from office.kit.jobs import Job, JobKind, Outcome, Retry, enqueue
from office.kit.jobs.queue import queue_time
from office.kit.jobs.tables import jobs
from office.kit.notices.failures import (
    FAILED,
    MailKind,
    clear_failures,
    note_failure,
    select_failed,
)
from office.kit.notices.formatting import format_notice
from office.kit.notices.hooks import MAIL_WITH_LINK, NOTICE_OUTDATED
from office.kit.notices.readers import SignIn, can_follow_links, sign_in_of
from office.kit.notices.rules import mail_time, topic_of
from office.kit.notices.sender import deliver_mail, mail_job, report_fault, send_all
from office.kit.notices.tables import Mailbox, Notice, mailbox, notice
from office.kit.registry import implementations_of
from office.kit.rights.closed_accounts import account_is_open

PATH = "/office/notices"
OWN_PATH = "/my/notices"  # the same for a card and PIN
TABLET_PATH = "/tablet"
TRIALS_AN_HOUR = 5  # anybody's address can be typed in
RECEIVES_MAIL = (mailbox.c.address != "") & account_is_open(mailbox.c.person)


class DigestArgs(Struct, frozen=True):
    person: str
    at: int  # the `mail_at` of its notices


class TrialArgs(Struct, frozen=True):
    address: str
    language: str


class DigestEntry(NamedTuple):
    headline: str
    detail: str
    link: str
    notice: int


class Digest(NamedTuple):
    """One mail with a person's due notices. `box` is None if they get no mail."""

    box: Mailbox | None
    entries: list[DigestEntry]
    settled: list[int]  # the ids of the notices that stop waiting once it is sent
    by_pin: bool  # its reader signs in with a card and PIN


def get_mailbox(connection: Connection, person: str) -> Mailbox | None:
    """Return a person's mail settings, or None if they have saved none."""
    return fetch_first(connection, Mailbox, select(mailbox).where(mailbox.c.person == person))


def receiving_mailbox(connection: Connection, person: str) -> Mailbox | None:
    """Return a person's mail settings if they have an address and their account is open."""
    query = select(mailbox).filter_by(person=person).where(RECEIVES_MAIL)
    return fetch_first(connection, Mailbox, query)


def is_closed_address(connection: Connection, address: str) -> bool:
    query = select(RECEIVES_MAIL).where(func.lower(mailbox.c.address) == address.lower())
    return set(connection.scalars(query)) == {False}


def sending_time(now: int, due: date | None) -> int:
    """Return when to send a new notice: now if its work is due, or else with the next digest."""
    return int(mail_time(localtime(now), due).timestamp()) * SECOND


def schedule_mail(connection: Connection, person: str, now: int, due: date | None) -> int | None:
    """Ensure that a job will mail a new notice. Return its time, or None if none will."""
    if receiving_mailbox(connection, person) is None:
        return None
    at = sending_time(now, due)
    if connection.scalar(select(notice.c.id).where(_waiting(person, at)).limit(1)) is None:
        try:
            enqueue(connection, MAIL, DigestArgs(person, at), at=at)
        except UserError:  # a full queue must not refuse the work that the notice is about
            return None
    return at


def enqueue_trial(
    connection: Connection, person: str, address: str, language: str, now: int
) -> None:
    """Queue a test message. Its owner is notified if it fails."""
    recent = func.coalesce(jobs.c.updated_at, now) > now - 3600 * SECOND
    earlier = select(func.count()).where(jobs.c.kind == TRIAL.name, jobs.c.owner == person, recent)
    if connection.execute(earlier).scalar_one() >= TRIALS_AN_HOUR:
        raise UserError("notices.many_trials", count=TRIALS_AN_HOUR)
    enqueue(connection, TRIAL, TrialArgs(address, language), owner=person)


def mail_notices(job: Job[DigestArgs]) -> None:
    """Send the unread notices in one mail, then any that were added meanwhile.

    A notice that cannot be prepared waits for the next attempt, and the others go without it.
    """
    faults: dict[int, Retry] = {}
    send_all(job, _digests(job, faults), _send_digest)
    if faults:
        raise next(iter(faults.values()))


def _digests(job: Job[DigestArgs], faults: dict[int, Retry]) -> Iterator[Digest]:
    query = select(notice).where(_waiting(job.args.person, job.args.at)).order_by(notice.c.id)
    while True:
        with job.office.connect() as connection:
            waiting = fetch_all(connection, Notice, query.where(notice.c.id.not_in(faults)))
            if not waiting:
                return
            digest = _prepare_digest(connection, job, waiting, faults)
        yield digest


def _prepare_digest(
    connection: Connection,
    job: Job[DigestArgs],
    waiting: Sequence[Notice],
    faults: dict[int, Retry],
) -> Digest:
    """Translate the notices that are still worth mailing. Add those that fail to `faults`."""
    # Notices are also shown in the office, so they do not wait for a server to be configured.
    box = receiving_mailbox(connection, job.args.person) if job.settings.sends_mail else None
    sign_in = sign_in_of(job.settings, box.person) if box else SignIn.STAFF
    has_pages = box and can_follow_links(connection, job.settings, box.person, job.now)
    entries = []
    for pending in waiting:
        if box is None or pending.read_at is not None or topic_of(pending.key) in box.muted.split():
            continue
        if not (has_pages or pending.link.startswith("/account")):
            continue
        try:
            if not (
                is_outdated(connection, pending, job.now)
                or _mailed_with_link(job, pending, sign_in)
            ):
                headline, detail = format_notice(pending, box.language)
                entries.append(DigestEntry(headline, detail, pending.link, pending.id))
        except Exception as error:
            faults[pending.id] = report_fault(job, error)
    settled = [pending.id for pending in waiting if pending.id not in faults]
    return Digest(box, entries, settled, sign_in is SignIn.PIN)


def _mailed_with_link(job: Job, pending: Notice, sign_in: SignIn) -> bool:
    """Let a slice mail a notice itself, with a link that needs no sign-in. Return if one does.

    Only a notice for somebody without a password is offered to the slices.
    """
    if sign_in is SignIn.STAFF:
        return False
    hooks = implementations_of(MAIL_WITH_LINK)
    with write(job.office) as connection:
        is_taken = any(hook(connection, pending, sign_in is SignIn.PIN, job.now) for hook in hooks)
        if is_taken:  # at once, or it would be taken again if the digest fails
            connection.execute(update(notice).filter_by(id=pending.id).values(mail_at=None))
    return is_taken


def _send_digest(job: Job, digest: Digest) -> None:
    """Mail a digest if it has any entry, and mark its notices as no longer waiting."""
    if digest.box and digest.entries:
        _send_entries(job, digest.box, digest.entries, digest.by_pin)
    with write(job.office) as connection:
        if digest.box and digest.entries:
            clear_failures(connection, MAIL.name, FAILED.person == digest.box.person)
        done = notice.c.id.in_(digest.settled)
        connection.execute(update(notice).where(done).values(mail_at=None))


def is_outdated(connection: Connection, pending: Notice, now: int) -> bool:
    """Return whether a notice is no longer worth sending."""
    hooks = implementations_of(NOTICE_OUTDATED)
    if pending.key.startswith(topics_off()) or is_link_off(pending.link):
        return True
    # A person's notices come from both workspaces, and each hides the other's work.
    return all(
        any(call_in_workspace(workspace, hook, connection, pending, now) for hook in hooks)
        for workspace in (COUNCIL_WORK, DELEGATION_WORK)
    )


def mail_trial(job: Job[TrialArgs]) -> Outcome:
    language = job.args.language
    subject = text(language, "notices.trial_subject")
    body = text(language, "notices.when_mailed")
    _send(job, job.args.address, subject, [body, _footer(job, language)])
    return Outcome("notices.trial_sent")


def _waiting(person: str, at: int) -> ColumnElement[bool]:
    return (notice.c.person == person) & (notice.c.mail_at == at)


def _send_entries(job: Job, box: Mailbox, entries: Sequence[DigestEntry], by_pin: bool) -> None:
    origin = job.settings.public_origins[0]
    paragraphs = [
        "\n".join(filter(None, (entry.headline, entry.detail, origin + _link(entry, by_pin))))
        for entry in entries
    ]
    # A delegate has no office pages.
    if not all(entry.link.startswith((TABLET_PATH, "/account")) for entry in entries):
        paragraphs.append(_footer(job, box.language, OWN_PATH if by_pin else PATH))
    several = text(box.language, "notices.digest", count=len(entries))
    subject = several if len(entries) > 1 else entries[0].headline
    _send(job, box.address, subject, paragraphs)


def _link(entry: DigestEntry, by_pin: bool) -> str:
    """Return the path that a mail gives for a notice.

    A reader who signs in by PIN cannot open staff pages, and gets the notice's own page instead.
    """
    return (
        f"{OWN_PATH}/{entry.notice}" if by_pin and entry.link.startswith("/office") else entry.link
    )


def _footer(job: Job, language: str, home: str = PATH) -> str:
    choices = f"{job.settings.public_origins[0]}{home}/settings"
    return f"-- \n{text(language, 'notices.choose')}: {choices}"


def _send(job: Job, address: str, subject: str, paragraphs: list[str]) -> None:
    deliver_mail(job, address, subject, "\n\n".join(paragraphs))


def _give_up(connection: Connection, args: DigestArgs, outcome: Outcome | None) -> None:
    if outcome and (box := get_mailbox(connection, args.person)):
        now = queue_time(connection)
        note_failure(
            connection, MAIL.name, box.id, outcome, now, person=box.person, key=box.address
        )


def _failed(request: PageRequest) -> Select[*tuple[Any, ...]]:
    query = select_failed(to=mailbox.c.address).join(mailbox, mailbox.c.id == FAILED.link)
    return query.where(mailbox.c.person == request.session.person, mailbox.c.address == FAILED.key)


MAIL = mail_job("notices.mail", mail_notices, _give_up, args=DigestArgs)
FAILED_MAIL = MailKind(
    name=MAIL.name,
    title="notices.failed_own",
    query=_failed,
    paths=(f"{PATH}/settings", f"{OWN_PATH}/settings"),
    blocks_work=False,
)
TRIAL = JobKind("notices.trial", mail_trial, args=TrialArgs, attempts=1)
