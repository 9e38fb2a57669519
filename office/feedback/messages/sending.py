"""Words and sends what waits. A message holds the code and a link, and nothing of the case."""

from __future__ import annotations

from datetime import timedelta
from typing import TYPE_CHECKING, Any, NamedTuple

from sqlalchemy import func, select

from hub.auth.doors import DAY
from hub.catalogue import LANGUAGES, text
from hub.meeting.base import Refused
from office.feedback import identity, records
from office.feedback.links import link_url
from office.feedback.messages.gateway import UNREACHABLE, send_text
from office.feedback.messages.sweeping import mobile, sweep
from office.feedback.messages.tables import mails, texts
from office.feedback.rules import Reason, State, in_pairs
from office.feedback.tables import reporters, steps
from office.kit.jobs import Job, JobKind, Retry
from office.kit.notices.outbox import Outbox

if TYPE_CHECKING:
    from sqlalchemy import Row

_ENDED = State.ANSWERED, State.DECLINED
_TRUE_IN = {"question": (State.ASKING,), "answer": _ENDED, "followed": _ENDED}
_OUR_FAULT = ("530", "534", "535", "538")  # the mail server does not accept our sign-in
_ENOUGH = "messages.enough_today"


class Letter(NamedTuple):
    contact: identity.Contact
    language: str
    facts: dict[str, str]


def _letter(job: Job, message: Row[Any]) -> Letter:
    """What was undone or has become untrue while it waited is not sent."""
    with job.office.connect() as connection:
        reporter = records.read(connection, message.link, reporters)
        own = records.read(connection, reporter["feedback"])
        about = connection.scalar(select(steps.c.feedback).filter_by(id=message.facts.get("step")))
        case = records.read(connection, about) if about else own
    stands = bool(about or not message.facts) and case["reason"] != Reason.SPAM
    holds = message.key not in _TRUE_IN or case["state"] in _TRUE_IN[message.key]
    if not (stands and holds and reporter["contact"]):
        raise Refused("messages.outdated")
    contact = identity.unsealed(identity.key_of(job.settings), reporter["contact"])
    language = reporter["language"] if reporter["language"] in LANGUAGES else LANGUAGES[0]
    facts = {"code": in_pairs(own["code"]), "url": link_url(job.settings, own["code"], reporter)}
    return Letter(contact, language, facts)


def _mail(job: Job, message: Row[Any]) -> None:
    from office.kit.notices.smtp import send_mail  # only the worker needs the mail libraries

    contact, language, facts = _letter(job, message)
    subject = text(language, f"messages.subject_{message.key}", **facts)
    lines = text(language, f"messages.mail_{message.key}"), facts["url"]
    body = "\n\n".join((f"{subject}.", "\n".join(lines), text(language, "messages.keep_link")))
    try:
        send_mail(job.settings, contact.email, subject, body)
    except ValueError as error:
        raise Refused("messages.no_address") from error
    except Refused as refusal:
        raise _without_address(refusal) from None


def _without_address(refusal: Refused) -> Refused:
    """A server's answer may quote the address. What the administrator can mend is tried again."""
    if refusal.reason != "notices.mail_refused":
        return Retry(refusal.reason)
    status = str(refusal.values["answer"])[:3]
    return (Retry if status in _OUR_FAULT else type(refusal))("messages.refused", status=status)


def _text(job: Job, message: Row[Any]) -> None:
    contact, language, facts = _letter(job, message)
    with job.office.connect() as connection:
        sent = connection.execute(select(func.count()).where(texts.c.sent_at > job.now - DAY))
        if sent.scalar_one() >= job.settings.sms_per_day:
            raise Retry(_ENOUGH)
    words = text(language, f"messages.text_{message.key}", **facts)
    send_text(job.settings, mobile(contact.phone), words, str(message.id))


MAILS = Outbox(mails, "messages.sending", _mail)
TEXTS = Outbox(
    texts, "messages.sending", _text, lambda it: bool(it.sms_url), halts=(UNREACHABLE, _ENOUGH)
)


def tell_reporters(job: Job) -> None:
    """Messages wait while their way is not set up."""
    sweep(job)
    for outbox in (MAILS, TEXTS):
        if outbox.is_set_up(job.settings):
            outbox.send_waiting(job)


SEND = JobKind("messages.sending", tell_reporters, every=timedelta(seconds=30))
