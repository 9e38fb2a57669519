"""Sends a notice, words its letters in the worker, and reminds those who have not answered.

A letter is an e-mail; its occasion says why it is sent: a version of the notice, the signed file or
a reminder.
"""

import secrets
from collections.abc import Mapping, Sequence
from datetime import timedelta

from msgspec import Struct, to_builtins
from msgspec.structs import asdict, replace
from sqlalchemy import Connection, select

from db.engine import write
from hub.catalogue import text
from hub.clock import localtime
from hub.settings import Settings
from hub.web.download import MEDIA_TYPES
from office.council.deadlines.calculator import load_deadlines
from office.kit.changes import Change
from office.kit.files.content import read_stored_file
from office.kit.files.tables import files
from office.kit.jobs import Job, JobKind, Outcome, enqueue
from office.kit.jobs.queue import queue_time
from office.kit.notices.failures import note_failure
from office.kit.notices.mail import get_mailbox, receiving_mailbox
from office.kit.notices.sender import Enclosure, mail_job, send_all
from office.kit.subjects import Subject
from office.papers.outgoing.series import SUMMONS
from office.papers.outgoing.tables import OutgoingPaper
from office.planning.convening import queries, registration
from office.planning.convening.calendar_file import calendar_file, invitation
from office.planning.convening.paper import FILE_NAME, docx_arguments, notice_docx
from office.planning.convening.placeholders import values_of
from office.planning.convening.queries import SentNotice
from office.planning.convening.rules import Summons, cancelled_by
from office.planning.convening.signed import SIGNED_NAME, signed_file
from office.planning.convening.tables import issues, notices
from office.sessions.documents.redaction.outbound import outbound_file
from office.sessions.members.mail import (
    REMINDER,
    Letter,
    Mailing,
    letter_job,
    mail,
    reminder_of,
    way_in,
)
from office.sessions.members.rules import Delegate, reminder_due
from office.sessions.members.tables import QueuedLetter

CALENDAR_NAME = "lich-ky-hop.ics"
SIGNED = "signed"  # begins the occasion of a letter that brings only the signed notice
MOST_ENCLOSED_BYTES = 10 * 2**20  # mail servers refuse much more


class CancelArgs(Struct, frozen=True):
    issue: SentNotice
    person: str


class TrialArgs(Struct, frozen=True):
    session: int
    summons: Summons
    address: str
    language: str


def store_details(tx: Change, session: int, details: Mapping[str, object]) -> None:
    tx.update_or_insert(notices, {"session": session}, **details)


def on_issued(tx: Change, paper: OutgoingPaper) -> None:
    """Store the number of a notice that was just issued, and mail its signed file."""
    store_number(tx, paper)
    if paper.kind == SUMMONS and paper.session:
        _send_signed(tx, paper, paper.session)


def _send_signed(tx: Change, paper: OutgoingPaper, session: int) -> None:
    """Mail the signed file to those who got the notice before it had its scan or seal."""
    issue, today = queries.issue_of(tx.connection, session), localtime(tx.now).date()
    if issue and issue.summons.details.number == paper.notation and today <= issue.summons.last_day:
        letters = mailing(issue)
        mailed = letters.recipients(tx.connection)
        recipients = [delegate for delegate in issue.roster if delegate.id in mailed]
        letters.post(tx.connection, f"{SIGNED} {paper.id}", recipients, today)


def store_number(tx: Change, paper: OutgoingPaper) -> None:
    """Copy the number and day from the outgoing register into the notice's details."""
    if paper.subject.startswith(queries.SUBJECT) and paper.number:
        session = int(Subject.parse(paper.subject).key)
        typed = queries.load_details(tx.connection, session)
        store_details(tx, session, typed | {"number": paper.notation, "day": paper.day})


def publish(tx: Change, session: int, summons: Summons, roster: Sequence[Delegate]) -> SentNotice:
    """Store a notice as sent to the delegates, and return it. The caller queues the mails.

    Only a changed notice gets a new sequence number.
    """
    store_details(tx, session, asdict(summons.details))  # its days stop following the calendar
    registration.record_sending(tx, session, summons, localtime(tx.now).date())
    summons = summons.masked(queries.on_paper(tx.connection, session))
    earlier = queries.issue_of(tx.connection, session)
    uid = secrets.token_hex(12)
    issue = earlier or SentNotice(
        session=session, uid=uid, sequence=0, sent_at=tx.now, summons=summons
    )
    if issue.summons != summons:
        cancelled = tuple(cancelled_by(summons.events, (*issue.summons.events, *issue.cancelled)))
        issue = replace(
            issue, sequence=issue.sequence + 1, sent_at=tx.now, summons=summons, cancelled=cancelled
        )
    issue = replace(issue, roster=tuple(roster))
    row = to_builtins(issue) | {"last_day": summons.last_day, "template": summons.template}
    del row["id"]
    if earlier is None:
        return replace(issue, id=tx.insert(issues, **row))
    tx.update(issues, issue.id, **row)
    return issue


def cancel(tx: Change, session: int) -> None:
    """Withdraw a deleted session's notice, and take it out of the calendars that got it."""
    issue = queries.issue_of(tx.connection, session)
    if issue is None:
        return
    tx.delete(issues, issue.id)
    summons = replace(issue.summons, lines=())
    last = replace(issue, sequence=issue.sequence + 1, sent_at=tx.now, summons=summons, roster=())
    for person in mailing(issue).recipients(tx.connection):
        enqueue(tx.connection, CANCEL, CancelArgs(last, person))


def mailing(issue: SentNotice) -> Mailing:
    return Mailing(LETTERS, issue.id, issue.path)


def silent(connection: Connection, issue: SentNotice) -> list[Delegate]:
    answered = queries.replies_to(connection, issue)
    return [delegate for delegate in issue.roster if delegate.id not in answered]


def calendar_of(settings: Settings, issue: SentNotice) -> bytes:
    return calendar_file(issue, settings.public_origins[0] + issue.path, settings.smtp_from)


def remind_when_due(job: Job) -> None:
    """Remind the delegates who have not replied, on the council's days before each deadline."""
    now = localtime(job.now)
    with write(job.office) as connection:
        days, today = queries.load_notice_settings(connection).reminder_days, now.date()
        works = load_deadlines(connection).works
        for issue in queries.issues_where(connection, issues.c.last_day >= today):
            sent, letters = localtime(issue.sent_at).date(), mailing(issue)
            last = max(sent, letters.last_day(connection) or sent)
            due = reminder_due(issue.summons.details.answer_by, days, last, now, works)
            if due and today < issue.summons.first_day:
                recipients = silent(connection, issue)
                letters.send(connection, job.settings, reminder_of(today), recipients, today)


def send_trial(job: Job[TrialArgs]) -> Outcome:
    """Send the clerk the letter as it would go, with a calendar event of its own."""
    summons, language = job.args.summons, job.args.language
    session = job.args.session
    issue = SentNotice(
        session=session, uid=f"trial{session}", sequence=0, sent_at=job.now, summons=summons
    )
    letter = _notice_letter(job, issue, None, language, job.args.address)
    subject = text(language, "convening.trial_subject", subject=letter.subject)
    mail(job, job.args.address, letter._replace(subject=subject))
    return Outcome("notices.trial_sent", link=f"/office/sessions/{session}/convening")


def _compose(job: Job, queued: QueuedLetter, language: str) -> Letter | None:
    """Return the notice, signed file or reminder that a queued letter stands for.

    Return None if there is no longer a reason to send it.
    """
    with job.office.connect() as connection:
        issue = next(iter(queries.issues_where(connection, issues.c.id == queued.matter)), None)
        if issue is None:  # its session was deleted while the letter waited
            return None
        if queued.day <= issue.summons.last_day < localtime(job.now).date():  # or ended meanwhile
            return None
        answered = queued.person in queries.replies_to(connection, issue)
        mailbox = get_mailbox(connection, queued.person)
    delegate = issue.delegate(queued.person)
    if delegate and mailbox and queued.occasion == issue.occasion:
        return _notice_letter(job, issue, delegate, language, mailbox.address)
    if delegate and queued.occasion.startswith(SIGNED):
        signed, letter = (
            _signed_enclosures(job, issue),
            _letter_text(job.settings, issue, delegate, language, SIGNED),
        )
        return None if signed is None else letter._replace(files=signed)
    if delegate and queued.occasion.startswith(REMINDER) and not answered:
        return _letter_text(job.settings, issue, delegate, language, "reminder")
    return None


def _send_cancellation(job: Job[CancelArgs], person: str) -> None:
    """Mail a delegate that a session is cancelled, unless its last day has passed."""
    issue = job.args.issue
    with job.office.connect() as connection:
        box = receiving_mailbox(connection, person)
    if box is None or issue.summons.last_day < localtime(job.now).date():
        return
    values = values_of(issue.summons, box.language, None)
    subject, *paragraphs = (
        text(box.language, key, **values)
        for key in ("convening.subject_off", "convening.letter_off", "convening.letter_facts")
    )
    subject = " · ".join(filter(None, (issue.summons.mark, subject)))
    event = _invitation(job.settings, issue, box.address, cancelled=True)
    mail(job, box.address, Letter(subject, paragraphs, [event]))


def _give_up_cancellation(
    connection: Connection, args: CancelArgs, outcome: Outcome | None
) -> None:
    """Note that a delegate was not told of a cancellation, unless the job was cancelled."""
    if outcome:
        issue, now = args.issue, queue_time(connection)
        day = issue.summons.last_day.isoformat()
        note_failure(
            connection, CANCEL.name, issue.session, outcome, now, person=args.person, key=day
        )


def _invitation(
    settings: Settings, issue: SentNotice, address: str, *, cancelled: bool = False
) -> Enclosure:
    link = settings.public_origins[0] + issue.path
    content = invitation(issue, link, settings.smtp_from, address, cancelled=cancelled)
    return Enclosure(CALENDAR_NAME, MEDIA_TYPES["ics"], content)


def _notice_letter(
    job: Job, issue: SentNotice, to: Delegate | None, language: str, address: str
) -> Letter:
    """Return the letter with the notice, its signed PDF if any, and the calendar invitation."""
    with job.office.connect() as connection:
        reader = queries.as_delegate(to.id if to else "")
        documents = queries.documents_for(connection, reader, issue.session)
    notice = notice_docx(*docx_arguments(job.settings, issue.summons, to, documents))
    enclosed = (
        *(_signed_enclosures(job, issue) or ()),
        Enclosure(FILE_NAME, MEDIA_TYPES["docx"], notice),
        _invitation(job.settings, issue, address),
    )
    kind = "changed" if issue.sequence else "first"
    return _letter_text(job.settings, issue, to, language, kind)._replace(files=enclosed)


def _signed_enclosures(job: Job, issue: SentNotice) -> list[Enclosure] | None:
    """Return the signed notice as a list of attachments, or None if there is no signed one.

    The list is empty if the scan is too large to mail. It is then only on the page.
    """
    with job.office.connect() as connection:
        if not (digest := signed_file(connection, issue)):
            return None
        size = connection.execute(select(files.c.size).filter_by(digest=digest)).scalar_one()
    if size > MOST_ENCLOSED_BYTES:
        return []
    content = read_stored_file(job.settings, outbound_file(job.office, job.settings, digest, job))
    return [Enclosure(SIGNED_NAME, MEDIA_TYPES["pdf"], content)]


def _letter_text(
    settings: Settings, issue: SentNotice, to: Delegate | None, language: str, kind: str
) -> Letter:
    """Return a letter without attachments. `kind` chooses its subject and its main paragraph."""
    values = values_of(issue.summons, language, to)

    def translate(key: str) -> str:
        return text(language, key, **values)

    subject = " · ".join(filter(None, (issue.summons.mark, translate(f"convening.subject_{kind}"))))
    paragraphs = (
        translate("members.dear"),
        translate("convening.letter_facts"),
        values["note"],
        translate(f"convening.letter_{kind}"),
        way_in(settings, language, issue.path),
    )
    return Letter(subject, paragraphs)


LETTERS = letter_job("convening.sending", _compose)
CANCEL = mail_job(
    "convening.cancelling",
    lambda job: send_all(job, [job.args.person], _send_cancellation),
    _give_up_cancellation,
    args=CancelArgs,
)
TRIAL = JobKind("convening.trying", send_trial, args=TrialArgs, attempts=1)
REMIND = JobKind("convening.reminding", remind_when_due, every=timedelta(hours=1))
