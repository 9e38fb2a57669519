"""The letters that ask a body's members for their ballots, or tell them that these are void.

An occasion says which letter is meant: the request, a reminder, or `VOID`.
"""

from collections.abc import Iterable
from functools import partial

from sqlalchemy import Connection

from hub.catalogue import text
from hub.clock import localtime
from hub.settings import Settings
from office.council.deadlines.calculator import load_deadlines
from office.decisions.opinions.decisions import queries
from office.decisions.opinions.decisions.rules import Decision, Stage, silent_members
from office.decisions.opinions.decisions.tables import decisions
from office.decisions.opinions.queries import format_deadline
from office.kit.jobs import Job
from office.sessions.members.mail import Letter, Mailing, letter_job, reminder_of, way_in
from office.sessions.members.rules import reminder_due
from office.sessions.members.tables import QueuedLetter

REQUEST, VOID = "request", "void"


def mailing(decision: Decision) -> Mailing:
    return Mailing(LETTERS, decision.id, decision.own_path)


def ask_members(
    connection: Connection, settings: Settings, decision: Decision, occasion: str, now: int
) -> None:
    silent = silent_members(decision, queries.current_ballots(connection, decision))
    mailing(decision).send(connection, settings, occasion, silent, localtime(now).date())


def announce_void(connection: Connection, settings: Settings, decision: Decision, now: int) -> None:
    mailing(decision).send(connection, settings, VOID, decision.roster, localtime(now).date())


def remind_members(connection: Connection, job: Job, days: Iterable[int]) -> None:
    """Send the reminders that are due, so many `days` before each open decision's deadline."""
    now, works = localtime(job.now), load_deadlines(connection).works
    running = queries.UNDECIDED & (decisions.c.deadline > job.now)
    for decision in queries.list_decisions(connection, running):
        last = mailing(decision).last_day(connection) or localtime(decision.sent_at or 0).date()
        if reminder_due(localtime(decision.deadline).date(), days, last, now, works):
            ask_members(connection, job.settings, decision, reminder_of(now.date()), job.now)


def _compose(job: Job, queued: QueuedLetter, language: str) -> Letter | None:
    """Word a queued letter, or return None if it is no longer needed."""
    with job.office.connect() as connection:
        decision = queries.get_decision(connection, queued.matter)
        voted = queued.person in queries.current_ballots(connection, decision)
        again = queries.is_asked_again(connection, decision)
    member, stage = decision.member(queued.person), decision.stage(job.now)
    needs_ballot = not voted and stage is Stage.OPEN
    if member is None or (queued.occasion != VOID and not needs_ballot):
        return None
    t = partial(
        text,
        language,
        name=member.name,
        body=decision.body.name,
        question=decision.question,
        deadline=format_deadline(language, decision.deadline),
    )
    if queued.occasion == VOID:
        subject = t(f"decisions.subject_{stage}")
        why = t(f"decisions.why_{stage}", reason=decision.reason)
        body = [t("decisions.letter_void"), why, t("decisions.ballot_void") if voted else ""]
    else:
        request = "decisions.subject_again" if again else "decisions.todo_vote"
        subject = t(request if queued.occasion == REQUEST else "decisions.subject_reminder")
        body = [t("decisions.letter"), t("decisions.asked_again") if again else ""]
    link = way_in(job.settings, language, decision.own_path)
    return Letter(subject, (t("members.dear"), *body, link))


LETTERS = letter_job("opinions.sending_ballots", _compose)
