"""The letters of an opinion form: the request, reminders, the result and a withdrawal."""

from datetime import timedelta
from functools import partial

from sqlalchemy import Connection

from db.engine import write
from hub.catalogue import text
from hub.clock import localtime
from hub.settings import Settings
from office.council.deadlines.calculator import load_deadlines
from office.decisions.opinions import queries
from office.decisions.opinions.decisions.mail import remind_members
from office.decisions.opinions.rules import Inquiry, Stage, result_of
from office.decisions.opinions.tables import forms
from office.kit.council.profile import module_on
from office.kit.jobs import Job, JobKind
from office.planning.convening.queries import load_notice_settings
from office.sessions.members.mail import Letter, Mailing, letter_job, reminder_of, way_in
from office.sessions.members.rules import reminder_due
from office.sessions.members.tables import QueuedLetter

REQUEST, SUBMITTED, SHARED, WITHDRAWN = "request", "submitted", "shared", "withdrawn"


def mailing(inquiry: Inquiry) -> Mailing:
    return Mailing(LETTERS, inquiry.id, inquiry.own_path)


def remind(connection: Connection, settings: Settings, inquiry: Inquiry, now: int) -> None:
    silent = result_of(inquiry, queries.answers_to(connection, inquiry)).silent
    today = localtime(now).date()
    mailing(inquiry).send(connection, settings, reminder_of(today), silent, today)


def remind_when_due(job: Job) -> None:
    """Send the reminders that are due, for written decisions and for opinion forms."""
    with write(job.office) as connection:
        days = load_notice_settings(connection).reminder_days
        remind_members(connection, job, days)
        if not module_on("opinions"):
            return
        today, running = localtime(job.now).date(), forms.c.deadline > job.now
        works = load_deadlines(connection).works
        for inquiry in queries.inquiries(connection, today, queries.SENT, running):
            sent = localtime(inquiry.sent_at or 0).date()
            last = mailing(inquiry).last_day(connection) or sent
            deadline = localtime(inquiry.deadline).date()
            if reminder_due(deadline, days, last, localtime(job.now), works):
                remind(connection, job.settings, inquiry, job.now)


def _compose(job: Job, queued: QueuedLetter, language: str) -> Letter | None:
    """Word a queued letter, or return None if it is no longer needed.

    It holds the question, but no answer and no count.
    """
    with job.office.connect() as connection:
        inquiry = queries.inquiry_of(connection, queued.matter, localtime(job.now).date())
        answered = inquiry.id in queries.answered_by(connection, queued.person)
    kind, delegate = queued.occasion.partition(" ")[0], inquiry.delegate(queued.person)
    asks = kind not in (SUBMITTED, SHARED, WITHDRAWN)
    needs_answer = not answered and inquiry.stage(job.now) is Stage.OPEN
    if delegate is None or (asks and not needs_answer):
        return None
    deadline = queries.format_deadline(language, inquiry.deadline)
    t = partial(text, language, name=delegate.name, question=inquiry.question, deadline=deadline)
    news = "opinions.letter_withdrawn" if kind == WITHDRAWN else "opinions.letter_result"
    body = t("opinions.letter_asks" if asks else news)
    paragraphs = t("members.dear"), body, way_in(job.settings, language, inquiry.own_path)
    return Letter(t(f"opinions.subject_{kind}"), paragraphs)


LETTERS = letter_job("opinions.sending", _compose)
REMIND = JobKind("opinions.reminding", remind_when_due, every=timedelta(hours=1))
