"""The send loop and the retry rule that all mail queues share.

A failure is temporary if it is one of `OUTAGES`, or the server answers with a 4xx code, refuses
our sender or is not configured. The mail is then retried every `RETRY_INTERVAL` for `RETRY_PERIOD`.
Any other is final. A fault in the software is retried too, and holds up no other mail.
"""

import logging
from collections.abc import Callable, Container, Iterable, Mapping, Sequence
from datetime import timedelta
from operator import attrgetter
from typing import NamedTuple

from sqlalchemy import Connection
from sqlalchemy.exc import SQLAlchemyError

from hub.auth.service import DAY, MINUTE
from hub.errors import UserError
from hub.settings import Settings
from office.kit.connections import record_error, record_success
from office.kit.fingerprints import digest_of
from office.kit.jobs import Job, JobKind, Outcome, Retry

log = logging.getLogger(__name__)


RETRY_INTERVAL = 10 * MINUTE
RETRY_PERIOD = 30 * DAY
UNREACHABLE = "notices.mail_unreachable"
LIMIT_REACHED = "notices.mail_limit"
PASSWORDS_OFF = "notices.mail_passwords_off"
SIGN_IN_REFUSED = "notices.mail_sign_in_refused"
UNCONFIRMED = "notices.mail_unconfirmed"  # the server may have delivered it
INSECURE = "notices.mail_insecure"
FAULT = "notices.mail_fault"  # the health check looks for jobs with this outcome
# The next mail would fail too.
OUTAGES = (UNREACHABLE, LIMIT_REACHED, PASSWORDS_OFF, SIGN_IN_REFUSED, UNCONFIRMED, INSECURE)

mail_is_set_up: Callable[[Settings], bool] = attrgetter("sends_mail")


class Enclosure(NamedTuple):
    name: str
    media_type: str
    content: bytes


def send_mail(
    settings: Settings,
    address: str,
    subject: str,
    body: str,
    files: Sequence[Enclosure] = (),
    *,
    headers: Mapping[str, str] | None = None,
    sender: str = "",
) -> None:
    """Send one message. Raise `Retry` for a temporary failure and `UserError` for any other."""
    from office.kit.notices import smtp  # only the worker needs the mail libraries

    smtp.send_mail(settings, address, subject, body, files, headers=headers, sender=sender)


def deliver_mail(
    job: Job,
    address: str,
    subject: str,
    body: str,
    files: Sequence[Enclosure] = (),
    *,
    headers: Mapping[str, str] | None = None,
    sender: str = "",
) -> None:
    """Call `send_mail`, and record for the page of connections whether the server works.

    Every try at one mail has the same Message-ID, by which mailboxes drop a second copy.
    """
    from office.kit.notices.mail_check import server_failure  # loads the mail libraries

    name = job.mail or f"{job.id} {body}"
    digest = digest_of(f"{job.settings.smtp_from} {address} {subject} {name}")[:32]
    domain = job.settings.smtp_from.partition("@")[2]
    headers = {"Message-ID": f"<{digest}@{domain}>", **(headers or {})}
    try:
        send_mail(job.settings, address, subject, body, files, headers=headers, sender=sender)
    except UserError as error:
        if failure := server_failure(job.settings, error):
            record_error(job.office, "mail", job.now, failure)
        raise
    record_success(job.office, "mail", job.now)


def send_all[Args, Mail](
    job: Job[Args],
    mails: Iterable[Mail],
    send: Callable[[Job[Args], Mail], None],
    record_failure: Callable[[Job[Args], Mail, UserError], None] | None = None,
    *,
    is_set_up: Callable[[Settings], bool] = mail_is_set_up,
    halts: Container[str] = OUTAGES,
) -> None:
    """Call `send` for each mail, then raise `Retry` if any must be tried again.

    `send` also marks its mail as sent. `record_failure` gets each error, as a `Retry` if it is
    temporary; without it, the first error ends the job. A reason in `halts` would affect the
    remaining mails too, so they are not tried.
    """
    retry: Retry | None = None
    for mail in mails:
        try:
            send(job, mail)
            continue
        except UserError as error:
            failure = error if is_set_up(job.settings) else Retry(error.reason, **error.values)
        except Exception as error:
            failure = report_fault(job, error)
        if record_failure is None:
            raise failure
        record_failure(job, mail, failure)
        if isinstance(failure, Retry) and (retry is None or retry.reason != FAULT):
            retry = failure
        if failure.reason in halts:
            break
    if retry:
        raise retry


def report_fault(job: Job, error: Exception) -> Retry:
    if isinstance(error, SQLAlchemyError):  # the next mails could be sent but not marked as sent
        raise error
    log.error("a mail of job %d failed", job.id, exc_info=error)
    return Retry(FAULT, error=type(error).__name__)


def mail_job[Args](
    name: str,
    run: Callable[[Job[Args]], None],
    stopped: Callable[[Connection, Args, Outcome | None], None] | None = None,
    *,
    args: type[Args] | None = None,
) -> JobKind[Args]:
    """Return a job kind that follows the retry rule, for a queue that stores no retry time."""
    return JobKind(
        name,
        run,
        attempts=RETRY_PERIOD // RETRY_INTERVAL,
        max_retry_delay=timedelta(microseconds=RETRY_INTERVAL),
        quiet=True,
        stopped=stopped,
        needs_mail=True,
        args=args,
    )
