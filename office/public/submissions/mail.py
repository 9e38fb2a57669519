"""Tells a sender that there is news. The address is unconfirmed, so no mail has content or code.

A queued mail's `link` is the submission's id, and its `key` is the catalogue key of its subject
line.
"""

from collections.abc import Iterator
from functools import partial
from typing import Any

from sqlalchemy import Connection, Row, Select, literal, select

from hub.catalogue import text
from hub.clock import localtime
from hub.errors import UserError
from hub.settings import Settings
from hub.web.requests import PageRequest
from office.kit.council.profile import current_profile
from office.kit.jobs import Job
from office.kit.notices.failures import FAILED, MailKind, select_failed
from office.kit.notices.outbox import Outbox
from office.kit.notices.sender import RETRY_PERIOD, deliver_mail
from office.kit.roles import ORGANIZERS
from office.kit.tabular.cells import format_value
from office.public.submissions import store
from office.public.submissions.tables import submission_mails, submissions
from office.public.submissions.tracks import Track, tracks

NEWS, REISSUED = "submissions.mail_subject", "submissions.reissued_subject"
_TEXTS = {NEWS: "submissions.mail_text", REISSUED: "submissions.reissued_text"}


def tell_sender(
    connection: Connection, settings: Settings, submission: int, now: int, subject: str = NEWS
) -> None:
    """Queue a mail in the caller's transaction, if there is an address and no such mail waits."""
    stored = store.get(connection, submission)
    if not (
        stored and settings.sends_mail and store.content_of(connection, settings, stored).email
    ):
        return
    waiting = select(submission_mails.c.id).filter_by(link=submission, key=subject)
    if not connection.scalar(waiting.where(submission_mails.c.next_at.is_not(None))):
        OUTBOX.post(connection, submission, subject, {}, now)


def _send(job: Job, mail: Row[Any]) -> None:
    """Send a queued mail. Refuse if the sender's address has been erased meanwhile."""
    with job.office.connect() as connection:
        submission = store.get(connection, mail.link)
        address = store.content_of(connection, job.settings, submission).email if submission else ""
    if not (submission and address):
        raise UserError("submissions.mail_erased")
    day, url = format_value(localtime(submission.at).date()), f"{job.settings.portal_url}/look-up"
    body = text(submission.language, _TEXTS[mail.key], day=day, url=url)
    deliver_mail(
        job, address, text(submission.language, mail.key), body, sender=current_profile().name
    )


OUTBOX = Outbox(submission_mails, "submissions.mailing", _send)
MAIL_AGAIN = OUTBOX.retry_job("submissions.mailing_again")


def failed_mail_kinds() -> Iterator[MailKind]:
    for track in tracks().values():
        yield MailKind(
            name=submissions.name,
            title="submissions.failed_mail",
            query=partial(_failed, track),
            paths=(track.page,),
            blocks_work=False,
        )


def _failed(track: Track, request: PageRequest) -> Select[*tuple[Any, ...]]:
    """Select a month's failed mails to a track's senders, for the organizers."""
    query = select_failed(FAILED.link if "{}" in track.page else literal(0))
    return query.join(submissions, submissions.c.id == FAILED.link).where(
        submissions.c.track == track.name,
        submissions.c.erased_at.is_(None),
        FAILED.at > request.now - RETRY_PERIOD,
        literal(request.user.may(ORGANIZERS)),
    )
