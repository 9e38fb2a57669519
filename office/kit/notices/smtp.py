"""Sends one plain-text message, with attachments, over SMTP."""

import re
import smtplib
import ssl
from collections.abc import Iterator, Mapping, Sequence
from contextlib import closing, contextmanager, suppress
from email.header import Header
from email.message import EmailMessage
from email.policy import SMTP
from email.utils import formataddr, formatdate, make_msgid
from time import monotonic
from typing import Any

from hub.catalogue import text
from hub.errors import UserError
from hub.settings import Settings
from office.kit.connections.tls import tls_context
from office.kit.jobs import Retry
from office.kit.notices.sender import (
    INSECURE,
    LIMIT_REACHED,
    PASSWORDS_OFF,
    SIGN_IN_REFUSED,
    UNCONFIRMED,
    UNREACHABLE,
    Enclosure,
)

TIMEOUT = 20  # seconds, for each answer of the server
MESSAGE_TIMEOUT = 300  # for its answer to the message, which a gateway may scan first
MAX_HEADER_LINE = 76  # characters, the most for a header line with encoded words (RFC 2047)
PORTS = {"starttls": 587, "tls": 465, "none": 25}
COOLDOWN = 60  # seconds
# Gmail and Microsoft 365 give these a 5xx code, though the mail is not at fault. A recipient's
# full mailbox is a "quota" too, and Microsoft's 5.7.139 may also mean a wrong password.
OUTAGE_REPLIES = {
    LIMIT_REACHED: r"^5\.4\.5\b|SubmissionQuotaExceeded|sending (quota|limit)",
    PASSWORDS_OFF: r"(basic |client)authentication is (disabled|not supported)|security defaults",
}
# Postfix and Exchange judge the sender and its machine only when the recipient or message is named.
SENDER_REPLIES = re.compile(
    r"^5\.1\.[78]\b|sender (address|verify)|relay(ing)? (access )?(denied|not)|unable to relay"
    r"|client host|helo command|SendAs|not auth"
    r"|authentication (is )?required",
    re.I,
)
AUTHENTICATION_REQUIRED, TOO_LARGE = 530, 552

# After a timeout, mail for that host and port fails at once until this time. Otherwise a backlog
# of mail jobs would keep all of the worker's threads waiting.
_skip_until: dict[tuple[str, int], float] = {}


class Unanswered(smtplib.SMTPException):
    """The server was ready for the message, and then did not say what became of it."""


class _Client(smtplib.SMTP):
    """Waits long for the answer to a message, since trying again would deliver a copy."""

    def getreply(self) -> tuple[int, bytes]:
        code, words = super().getreply()
        if code == 354 and self.sock:
            self.sock.settimeout(MESSAGE_TIMEOUT)
        return code, words

    def data(self, msg: Any) -> tuple[int, bytes]:
        try:
            return super().data(msg)
        except smtplib.SMTPServerDisconnected as error:
            raise Unanswered from error
        finally:
            if self.sock:
                self.sock.settimeout(self.timeout)


class _TLSClient(_Client, smtplib.SMTP_SSL):
    pass


def send_mail(
    settings: Settings,
    address: str,
    subject: str,
    body: str,
    files: Sequence[Enclosure] = (),
    *,
    force: bool = False,
    headers: Mapping[str, str] | None = None,
    sender: str = "",
) -> None:
    """Send, or raise `Retry` for a temporary failure and `UserError` for any other.

    `force` also tries a server that has just timed out. `headers` are ASCII, and replace the usual
    ones of their names. `sender` is shown in place of the product's name.
    """
    if not settings.sends_mail:
        raise UserError("notices.mail_off")
    server = (settings.smtp_host, settings.smtp_port)
    started = monotonic()
    if started < _skip_until.get(server, 0) and not force:
        raise Retry(UNREACHABLE)
    message = _message(settings, address, subject, body, sender)
    for name, value in (headers or {}).items():
        del message[name]
        message.set_raw(name, _one_line(value))
    for file in sorted(files, key=_is_invitation, reverse=True):
        _attach(message, file)
    try:
        _deliver(settings, message)
    except (ssl.SSLCertVerificationError, smtplib.SMTPNotSupportedError) as error:
        raise Retry(INSECURE) from error
    except OSError as error:
        if outage := outage_of(error):
            raise Retry(outage) from error
        if isinstance(error, smtplib.SMTPAuthenticationError):
            raise Retry(SIGN_IN_REFUSED) from error
        if reply := _reply_of(error):
            code, words = reply
            kind = UserError if code >= 500 and not refuses_sender(error) else Retry
            raise kind("notices.mail_refused", answer=f"{code} {words}"[:200]) from error
        if monotonic() - started >= TIMEOUT:
            _skip_until[server] = monotonic() + COOLDOWN
        raise Retry(UNCONFIRMED if isinstance(error, Unanswered) else UNREACHABLE) from error


def _message(
    settings: Settings, address: str, subject: str, body: str, sender: str
) -> EmailMessage:
    # EmailMessage's own folding drops or adds spaces between encoded words, and encodes a long
    # Message-ID. So these headers are set ready-made and never refolded.
    message = EmailMessage(SMTP.clone(cte_type="7bit", refold_source="none"))
    name = _one_line(sender) or text(settings.language, "words.product")
    message.set_raw("From", formataddr((name, settings.smtp_from)))
    message["To"] = address
    message.set_raw("Subject", _encode_subject(_one_line(subject)))
    message["Date"] = formatdate()
    message.set_raw("Message-ID", make_msgid(domain=_domain(settings)))
    message["Auto-Submitted"] = "auto-generated"
    message.set_content(body)
    return message


def _calendar_method(file: Enclosure) -> str:
    found = file.media_type == "text/calendar" and re.search(rb"\nMETHOD:(\w+)", file.content)
    return found[1].decode() if found else ""


def _is_invitation(file: Enclosure) -> bool:
    return _calendar_method(file) in ("REQUEST", "CANCEL")


def _attach(message: EmailMessage, file: Enclosure) -> None:
    """Add a file to a message. The first invitation becomes an alternative to the text.

    Outlook acts on one invitation in a mail, and only if it is such an alternative.
    """
    kind, _, subtype = file.media_type.partition("/")
    params = {"charset": "utf-8"} if kind == "text" else {}
    if method := _calendar_method(file):
        params["method"] = method  # RFC 6047, 2.4
    if _is_invitation(file) and not message.is_multipart():
        message.add_alternative(file.content, kind, subtype, params=params)
    else:
        name = _one_line(file.name)
        message.add_attachment(file.content, kind, subtype, filename=name, params=params)


def _one_line(value: str) -> str:
    """Return a header's value on one line, to prevent header injection.

    This covers line breaks hidden in an encoded word `=?…?=`.
    """
    return " ".join(value.split()).replace("=?", "= ?")


def _encode_subject(subject: str) -> str:
    if (
        subject.isascii()
        and subject.isprintable()
        and len(f"Subject: {subject}") <= MAX_HEADER_LINE
    ):
        return subject
    return Header(subject, "utf-8", MAX_HEADER_LINE, "Subject").encode()


def _deliver(settings: Settings, message: EmailMessage) -> None:
    with connect(settings, TIMEOUT) as server:
        server.send_message(message)


@contextmanager
def connect(settings: Settings, timeout: float) -> Iterator[smtplib.SMTP]:
    security = settings.smtp_security
    where = settings.smtp_host, settings.smtp_port or PORTS[security], _domain(settings)
    server = (
        _TLSClient(*where, timeout=timeout, context=tls_context())
        if security == "tls"
        else _Client(*where, timeout=timeout)
    )
    with closing(server):
        if security == "starttls":
            server.starttls(context=tls_context())
        if settings.smtp_user:
            _sign_in(server, settings)
        yield server
        with suppress(OSError):  # already accepted: a failed QUIT must not cause a retry
            server.quit()


def _sign_in(server: smtplib.SMTP, settings: Settings) -> None:
    server.ehlo_or_helo_if_needed()
    if server.esmtp_features.get("auth", "").split() == ["XOAUTH2"]:
        raise smtplib.SMTPAuthenticationError(504, "Basic authentication is not supported")
    server.login(settings.smtp_user, settings.smtp_password)


def _domain(settings: Settings) -> str:
    return settings.smtp_from.partition("@")[2]


def outage_of(error: BaseException | None) -> str | None:
    """Return the reason if the server refuses all mail from our mailbox, or else None."""
    _, words = _reply_of(error) or (0, "")
    found = (key for key, pattern in OUTAGE_REPLIES.items() if re.search(pattern, words, re.I))
    return next(found, None)


def refuses_sender(error: BaseException | None) -> bool:
    """Return whether a server's reply blames our address or machine, and not this one mail."""
    if (reply := _reply_of(error)) is None:
        return False
    code, words = reply
    if isinstance(error, smtplib.SMTPRecipientsRefused | smtplib.SMTPDataError):
        return code == AUTHENTICATION_REQUIRED or bool(SENDER_REPLIES.search(words))
    return code != TOO_LARGE


def _reply_of(error: BaseException | None) -> tuple[int, str] | None:
    answer: bytes | str
    if isinstance(error, smtplib.SMTPRecipientsRefused):
        code, answer = next(iter(error.recipients.values()))
    elif isinstance(error, smtplib.SMTPResponseException):
        code, answer = error.smtp_code, error.smtp_error
    else:
        return None
    return code, answer.decode(errors="replace") if isinstance(answer, bytes) else answer
