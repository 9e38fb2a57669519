"""Hands one plain-text message, with its enclosures, to the council's mail server."""

import smtplib
import ssl
from collections.abc import Sequence
from contextlib import closing, suppress
from email.message import EmailMessage
from email.policy import SMTP
from email.utils import formataddr, formatdate, make_msgid
from typing import NamedTuple

from hub.catalogue import text
from hub.meeting.base import Refused
from hub.settings import Settings
from office.kit.jobs import Retry

TIMEOUT = 20  # seconds, for each answer of the server
PORTS = {"starttls": 587, "tls": 465, "none": 25}


class Enclosure(NamedTuple):
    name: str
    media_type: str
    content: bytes


def send_mail(
    settings: Settings, address: str, subject: str, body: str, files: Sequence[Enclosure] = ()
) -> None:
    """Send, or raise `Retry` for what may pass and `Refused` for what will not."""
    if not settings.sends_mail:
        raise Refused("notices.mail_off")
    message = _message(settings, address, subject, body)
    for name, media_type, content in files:
        kind, _, subtype = media_type.partition("/")
        params = {"charset": "utf-8"} if kind == "text" else {}
        message.add_attachment(content, kind, subtype, filename=name, params=params)
    try:
        _deliver(settings, message)
    except smtplib.SMTPRecipientsRefused as error:
        raise _refusal(*next(iter(error.recipients.values()))) from error
    except smtplib.SMTPResponseException as error:
        raise _refusal(error.smtp_code, error.smtp_error) from error
    except (ssl.SSLCertVerificationError, smtplib.SMTPNotSupportedError) as error:
        raise Refused("notices.mail_insecure") from error
    except OSError as error:
        raise Retry("notices.mail_unreachable") from error


def _message(settings: Settings, address: str, subject: str, body: str) -> EmailMessage:
    message = EmailMessage(SMTP.clone(cte_type="7bit"))
    message["From"] = formataddr((text(settings.language, "words.product"), settings.smtp_from))
    message["To"] = address
    # The library decodes `=?…?=` in a header, and line breaks could be hidden in that.
    message["Subject"] = " ".join(subject.split()).replace("=?", "= ?")
    message["Date"] = formatdate()
    message["Message-ID"] = make_msgid(domain=_domain(settings))
    message["Auto-Submitted"] = "auto-generated"
    message.set_content(body)
    return message


def _deliver(settings: Settings, message: EmailMessage) -> None:
    security = settings.smtp_security
    where = settings.smtp_host, settings.smtp_port or PORTS[security], _domain(settings)
    server = (
        smtplib.SMTP_SSL(*where, timeout=TIMEOUT, context=ssl.create_default_context())
        if security == "tls"
        else smtplib.SMTP(*where, timeout=TIMEOUT)
    )
    with closing(server):
        if security == "starttls":
            server.starttls(context=ssl.create_default_context())
        if settings.smtp_user:
            server.login(settings.smtp_user, settings.smtp_password)
        server.send_message(message)
        with suppress(OSError):  # it was accepted: a failed goodbye must not send it again
            server.quit()


def _domain(settings: Settings) -> str:
    return settings.smtp_from.partition("@")[2]


def _refusal(code: int, answer: bytes | str) -> Refused:
    said = answer.decode(errors="replace") if isinstance(answer, bytes) else answer
    kind = Refused if code >= 500 else Retry
    return kind("notices.mail_refused", answer=f"{code} {said}"[:200])
