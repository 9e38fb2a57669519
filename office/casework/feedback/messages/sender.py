"""Writes and sends the queued messages. They hold the code and a link, and nothing of the case."""

from datetime import timedelta
from functools import partial
from typing import Any, NamedTuple

from sqlalchemy import Row, func, select

from db.engine import write
from hub.auth.service import DAY
from hub.catalogue import LANGUAGES, text
from hub.errors import UserError
from office.casework.feedback import identity, store
from office.casework.feedback.links import link_url
from office.casework.feedback.messages.gateway import UNREACHABLE, send_text
from office.casework.feedback.messages.jobs import sweep
from office.casework.feedback.messages.tables import mails, texts, zalo_news
from office.casework.feedback.rules import Reason, State, format_code
from office.casework.feedback.tables import FeedbackCase, Reporter, steps
from office.kit.database.records import Record
from office.kit.jobs import Job, JobKind, Retry
from office.kit.notices.outbox import Outbox, next_mail
from office.kit.notices.sender import deliver_mail
from office.kit.zalo.consent import mobile_number
from office.kit.zalo.outbox import send_to_citizen

_ENDED = State.ANSWERED, State.DECLINED
_TRUE_IN = {
    "question": (State.ASKING,),
    "merged": (State.DUPLICATE,),
    "answer": _ENDED,
    "followed": _ENDED,
}
_OUR_FAULT = ("530", "534", "535", "538")  # the mail server does not accept our sign-in
_DAILY_LIMIT_REACHED = "messages.enough_today"


class QueuedMessage(Record, frozen=True):
    id: int
    link: int  # the reporter
    key: str
    facts: dict[str, int]  # the `step` that it reports, if any
    at: int


class Envelope(NamedTuple):
    """Where a message goes, its language, and the values for its wording."""

    contact: identity.Contact
    language: str
    facts: dict[str, str]


def _load(job: Job, message: QueuedMessage) -> tuple[Reporter, FeedbackCase]:
    """Return a message's reporter and their case.

    Raise UserError if its news was undone or became untrue while it waited.
    """
    with job.office.connect() as connection:
        reporter = store.get_reporter(connection, message.link)
        own_case = store.get_case(connection, reporter.feedback)
        about = connection.scalar(select(steps.c.feedback).filter_by(id=message.facts.get("step")))
        case = store.get_case(connection, about) if about else own_case
    was_undone = bool(message.facts) and not about
    is_still_true = message.key not in _TRUE_IN or case.state in _TRUE_IN[message.key]
    if was_undone or case.reason == Reason.SPAM or not is_still_true:
        raise UserError("messages.outdated")
    return reporter, own_case


def _prepare(job: Job, message: QueuedMessage) -> Envelope:
    """Return what is needed to write a message. Raise UserError if the contact was erased."""
    reporter, case = _load(job, message)
    with job.office.connect() as connection:
        contact = identity.contact_of(connection, job.settings, reporter)
    if contact == identity.Contact():
        raise UserError("messages.outdated")
    language = reporter.language if reporter.language in LANGUAGES else LANGUAGES[0]
    facts = {"code": format_code(case.code), "url": link_url(job.settings, case.code, reporter)}
    return Envelope(contact, language, facts)


def _send_mail(job: Job, queued: Row[Any]) -> None:
    message = QueuedMessage.from_row(queued)
    contact, language, facts = _prepare(job, message)
    subject = text(language, f"messages.subject_{message.key}", **facts)
    lines = text(language, f"messages.mail_{message.key}"), facts["url"]
    body = "\n\n".join((f"{subject}.", "\n".join(lines), text(language, "messages.keep_link")))
    try:
        deliver_mail(job, contact.email, subject, body)
    except ValueError as error:
        raise UserError("messages.no_address") from error
    except UserError as refusal:
        raise _without_address(refusal) from None


def _without_address(error: UserError) -> UserError:
    """Return a mail error without the server's answer, which may quote the address.

    An error that the administrator can mend becomes a `Retry`.
    """
    if error.reason != "notices.mail_refused":
        return Retry(error.reason)
    status = str(error.values["answer"])[:3]
    return (Retry if status in _OUR_FAULT else type(error))("messages.refused", status=status)


def _send_sms(job: Job, queued: Row[Any]) -> None:
    """Send a queued text message. Raise `Retry` if the daily limit is reached."""
    message = QueuedMessage.from_row(queued)
    contact, language, facts = _prepare(job, message)
    with job.office.connect() as connection:
        sent = connection.execute(select(func.count()).where(texts.c.sent_at > job.now - DAY))
        if sent.scalar_one() >= job.settings.sms_per_day:
            raise Retry(_DAILY_LIMIT_REACHED)
    words = text(language, f"messages.text_{message.key}", **facts)
    send_text(job.settings, mobile_number(contact.phone), words, str(message.id))


def _send_zalo(job: Job, queued: Row[Any]) -> None:
    """Move a message to the shared Zalo queue. Raise UserError if it is over a week old."""
    message = QueuedMessage.from_row(queued)
    reporter, case = _load(job, message)
    if message.at < job.now - 7 * DAY:  # Zalo was switched off meanwhile
        raise UserError("messages.outdated")
    recipient = identity.zalo_recipient(reporter.id)
    with write(job.office) as connection:
        send_to_citizen(connection, recipient, f"/feedback/{case.code}", f"news {message.id}")


ZALO = Outbox(zalo_news, "messages.sending", _send_zalo, lambda settings: settings.uses_zalo)
MAILS = Outbox(mails, "messages.sending", _send_mail)
TEXTS = Outbox(
    texts,
    "messages.sending",
    _send_sms,
    lambda settings: bool(settings.sms_url),
    halts=(UNREACHABLE, _DAILY_LIMIT_REACHED),
)
OUTBOXES = ZALO, MAILS, TEXTS


def notify_reporters(job: Job) -> None:
    """Queue new messages, and send those that are due and whose channel is set up."""
    sweep(job)
    for outbox in OUTBOXES:
        if outbox.is_set_up(job.settings):
            outbox.send_waiting(job)


SEND = JobKind(
    "messages.sending",
    notify_reporters,
    every=timedelta(seconds=30),
    next_run=partial(next_mail, OUTBOXES),
)
