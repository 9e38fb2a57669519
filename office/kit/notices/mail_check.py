"""Send a test message, and explain a failure in terms of the form's fields."""

import smtplib
import socket
import ssl

from hub.catalogue import text
from hub.errors import UserError
from hub.settings import Settings
from office.kit.connections.errors import clean_answer
from office.kit.connections.tls import certificate_fault
from office.kit.notices import smtp
from office.kit.notices.sender import UNCONFIRMED

CHECK_SECONDS = 10
REASONS_WITH_ANSWER = ("admin.mail_sender", "admin.mail_recipient", "notices.mail_refused")
OF_ONE_MAIL = smtplib.SMTPRecipientsRefused, smtplib.SMTPDataError
# The first match counts: all of these are kinds of OSError.
CAUSES: tuple[tuple[type[OSError], str], ...] = (
    (socket.gaierror, "admin.mail_no_host"),
    (ConnectionRefusedError, "admin.mail_port_closed"),
    (ssl.SSLCertVerificationError, "admin.mail_certificate"),
    (ssl.SSLError, "admin.mail_wrong_protocol"),
    (smtplib.SMTPAuthenticationError, "admin.mail_password"),
    (smtplib.SMTPSenderRefused, "admin.mail_sender"),
    (smtplib.SMTPRecipientsRefused, "admin.mail_recipient"),
    (smtplib.SMTPDataError, "notices.mail_refused"),
    (smtp.Unanswered, UNCONFIRMED),
    # What another kind of server has answered is never shown.
    (smtplib.SMTPResponseException, "admin.mail_wrong_protocol"),
    (smtplib.SMTPServerDisconnected, "admin.mail_wrong_protocol"),
    (smtplib.SMTPException, "admin.mail_no_sign_in"),
)


def send_test(settings: Settings, address: str, language: str) -> None:
    """Send a test message at once. If it fails, raise a `UserError` that explains why."""
    subject = text(language, "notices.trial_subject")
    try:
        smtp.send_mail(settings, address, subject, text(language, "admin.mail_body"), force=True)
    except UserError as error:
        raise _explain(settings, error.__cause__, error.values.get("answer", "")) from error


def check_server(settings: Settings) -> None:
    """Connect and sign in, but send nothing."""
    try:
        with smtp.connect(settings, CHECK_SECONDS) as server:
            server.ehlo_or_helo_if_needed()
    except OSError as error:
        raise _explain(settings, error, str(getattr(error, "smtp_code", ""))) from error


def server_failure(settings: Settings, error: UserError) -> UserError | None:
    """Explain a failed delivery, unless only this message or its recipient is at fault."""
    cause = error.__cause__
    if cause is None or (isinstance(cause, OF_ONE_MAIL) and not _blames_us(cause)):
        return None
    code = str(error.values.get("answer", "")).partition(" ")[0]  # its words may name a recipient
    return _explain(settings, cause, code)


def _blames_us(cause: BaseException) -> bool:
    return bool(smtp.outage_of(cause)) or smtp.refuses_sender(cause)


def _explain(settings: Settings, cause: BaseException | None, answer: str | int) -> UserError:
    port = str(settings.smtp_port or smtp.PORTS[settings.smtp_security])
    reason = _reason(cause)
    quoted = str(answer) if reason in REASONS_WITH_ANSWER else certificate_fault(cause)
    shown = clean_answer(quoted, [settings.smtp_password])
    return UserError(reason, host=settings.smtp_host, port=port, answer=shown)


def _reason(cause: BaseException | None) -> str:
    if outage := smtp.outage_of(cause):
        return outage
    if isinstance(cause, smtplib.SMTPNotSupportedError) and "STARTTLS" in str(cause):
        return "admin.mail_no_starttls"
    if getattr(cause, "smtp_code", 0) == smtp.AUTHENTICATION_REQUIRED:
        return "admin.mail_needs_sign_in"
    if isinstance(cause, OF_ONE_MAIL) and smtp.refuses_sender(cause):
        return "admin.mail_sender"
    return next((key for kind, key in CAUSES if isinstance(cause, kind)), "admin.mail_no_answer")
