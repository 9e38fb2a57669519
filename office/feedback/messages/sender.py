"""Words and sends what waits. A message holds the code and a link, and nothing of the case."""

from __future__ import annotations

from datetime import timedelta
from functools import partial
from typing import TYPE_CHECKING, Any, NamedTuple

from sqlalchemy import func, select

from db.engine import write
from hub.auth.service import DAY
from hub.catalogue import LANGUAGES, text
from hub.errors import UserError
from office.feedback import identity, store
from office.feedback.links import link_url
from office.feedback.messages.gateway import UNREACHABLE, send_text
from office.feedback.messages.jobs import sweep
from office.feedback.messages.tables import mails, texts, zalo_news
from office.feedback.rules import Reason, State, format_code
from office.feedback.tables import reporters, steps
from office.kit.jobs import Job, JobKind, Retry
from office.kit.notices.outbox import Outbox, next_mail
from office.kit.notices.sender import deliver_mail
from office.kit.zalo.consent import mobile_number
from office.kit.zalo.outbox import send_to_citizen

if TYPE_CHECKING:
    from sqlalchemy import Row, RowMapping

_ENDED = State.ANSWERED, State.DECLINED
_TRUE_IN = {"question": (State.ASKING,), "answer": _ENDED, "followed": _ENDED}
_OUR_FAULT = ("530", "534", "535", "538")  # the mail server does not accept our sign-in
_ENOUGH = "messages.enough_today"


class Letter(NamedTuple):
    contact: identity.Contact
    language: str
    facts: dict[str, str]


def _load(job: Job, message: Row[Any]) -> tuple[RowMapping, RowMapping]:
    """Return reporter and case. What was undone or became untrue while it waited is not sent."""
    with job.office.connect() as connection:
        reporter = store.read(connection, message.link, reporters)
        row = store.read(connection, reporter["feedback"])
        about = connection.scalar(select(steps.c.feedback).filter_by(id=message.facts.get("step")))
        case = store.read(connection, about) if about else row
    stands = bool(about or not message.facts) and case["reason"] != Reason.SPAM
    holds = message.key not in _TRUE_IN or case["state"] in _TRUE_IN[message.key]
    if not (stands and holds):
        raise UserError("messages.outdated")
    return reporter, row


def _letter(job: Job, message: Row[Any]) -> Letter:
    reporter, row = _load(job, message)
    with job.office.connect() as connection:
        contact = identity.contact_of(connection, job.settings, reporter)
    if contact == identity.Contact():
        raise UserError("messages.outdated")
    language = reporter["language"] if reporter["language"] in LANGUAGES else LANGUAGES[0]
    facts = {"code": format_code(row["code"]), "url": link_url(job.settings, row["code"], reporter)}
    return Letter(contact, language, facts)


def _mail(job: Job, message: Row[Any]) -> None:
    contact, language, facts = _letter(job, message)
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
    """A server's answer may quote the address. What the administrator can mend is tried again."""
    if error.reason != "notices.mail_refused":
        return Retry(error.reason)
    status = str(error.values["answer"])[:3]
    return (Retry if status in _OUR_FAULT else type(error))("messages.refused", status=status)


def _text(job: Job, message: Row[Any]) -> None:
    contact, language, facts = _letter(job, message)
    with job.office.connect() as connection:
        sent = connection.execute(select(func.count()).where(texts.c.sent_at > job.now - DAY))
        if sent.scalar_one() >= job.settings.sms_per_day:
            raise Retry(_ENOUGH)
    words = text(language, f"messages.text_{message.key}", **facts)
    send_text(job.settings, mobile_number(contact.phone), words, str(message.id))


def _zalo(job: Job, message: Row[Any]) -> None:
    reporter, case = _load(job, message)
    if message.at < job.now - 7 * DAY:  # Zalo was switched off meanwhile
        raise UserError("messages.outdated")
    recipient = identity.zalo_recipient(reporter["id"])
    with write(job.office) as connection:
        send_to_citizen(connection, recipient, f"/feedback/{case['code']}", f"news {message.id}")


ZALO = Outbox(zalo_news, "messages.sending", _zalo, lambda settings: settings.uses_zalo)
MAILS = Outbox(mails, "messages.sending", _mail)
TEXTS = Outbox(
    texts,
    "messages.sending",
    _text,
    lambda settings: bool(settings.sms_url),
    halts=(UNREACHABLE, _ENOUGH),
)
OUTBOXES = ZALO, MAILS, TEXTS


def notify_reporters(job: Job) -> None:
    """Messages wait while their way is not set up."""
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
