"""Notifies a case's lead body. A notice quotes code, title and deadline, never a reporter.

A case is a citizen's report of a local problem, such as a pothole. The lead body is the agency that
must answer it. A link is a secret URL that opens one case without an account.
"""

from datetime import date

from office.assignments.contacts import heads_of, people_of_lead
from office.assignments.rules import is_pressing
from office.feedback.answer_links import LINKS
from office.feedback.mail import OUTBOX
from office.feedback.rules import format_code
from office.feedback.store import WORK, today_of
from office.feedback.tables import CaseAnswer, FeedbackCase
from office.kit.changes import Change
from office.kit.database.records import Record
from office.kit.notices import notify
from office.kit.tables.cells import format_value
from office.kit.text import gist


class DueCase(Record, frozen=True):
    """The columns of a case that a reminder quotes."""

    code: str
    title: str
    due: date


def code_and_day(case: FeedbackCase | DueCase) -> dict[str, str]:
    """Return the facts of a mail to a link: the case's code and deadline."""
    return {"code": format_code(case.code), "day": format_value(case.due)}


def facts_of(case: FeedbackCase | DueCase) -> dict[str, str]:
    """Return the facts of a notice: the case's code, deadline and shortened title."""
    return code_and_day(case) | {"title": gist(case.title)}


def notify_lead(tx: Change, case: FeedbackCase, key: str, **more: str) -> None:
    """Notify the lead body's people and links about a case.

    Links, urgent cases and near deadlines are mailed at once, the rest next morning.
    """
    path = f"{WORK}/{case.id}"
    mail_at_once = case.urgent or is_pressing(case.due, today_of(tx))
    due = today_of(tx) if mail_at_once else None
    people = people_of_lead(tx.connection, case, tx.now)
    for person in people:
        notify(tx.connection, person, key, tx.now, link=path, due=due, **facts_of(case), **more)
    links = LINKS.for_mail(tx.connection, case.id, case.body, tx.now, has_accounts=bool(people))
    for link in links:
        OUTBOX.post(tx.connection, link.id, key, code_and_day(case), tx.now)


def find_other_head(tx: Change, case: FeedbackCase, answer: CaseAnswer | None) -> str:
    """Return a head of the lead body who did not give this answer, or "" if there is none."""
    heads = heads_of(tx.connection, case, today_of(tx))
    return next((head for head in heads if not answer or head != answer.owner), "")
