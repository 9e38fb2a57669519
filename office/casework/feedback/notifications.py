"""Notifies a case's lead body. A notice quotes code, title and deadline, never a reporter."""

from collections.abc import Sequence
from datetime import date

from office.casework.assignments.contacts import heads_of, people_of_lead
from office.casework.assignments.rules import is_pressing
from office.casework.feedback.answer_links import LINKS
from office.casework.feedback.mail import OUTBOX, STOP
from office.casework.feedback.rules import OPEN, format_code
from office.casework.feedback.store import WORK, get_case, today_of
from office.casework.feedback.tables import CaseAnswer, FeedbackCase, cases
from office.kit.changes import Change, Revision
from office.kit.database.records import Record
from office.kit.notices import notify
from office.kit.notices.tables import notice
from office.kit.tabular.cells import format_value
from office.kit.text import gist


class DueCase(Record, frozen=True):
    code: str
    title: str
    due: date


def code_and_day(case: FeedbackCase | DueCase) -> dict[str, str]:
    return {"code": format_code(case.code), "day": format_value(case.due)}


def facts_of(case: FeedbackCase | DueCase) -> dict[str, str]:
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


def tell_to_stop(tx: Change, case: FeedbackCase) -> None:
    """Tell a case's lead, if it has one, that it is losing the case. The notice has no title.

    Call this before the change, which revokes the lead's links.
    """
    if not case.body or case.state not in OPEN:
        return
    facts, today = code_and_day(case), today_of(tx)
    for person in people_of_lead(tx.connection, case, tx.now):
        notify(tx.connection, person, STOP, tx.now, link=f"{WORK}/{case.id}", due=today, **facts)
    for link in LINKS.for_mail(tx.connection, case.id, case.body, tx.now, has_accounts=True):
        OUTBOX.post(tx.connection, link.id, STOP, facts, tx.now)


def correct_after_undo(tx: Change, undone: Sequence[Revision]) -> None:
    """Delete the notices of an undone change, and tell a lead that has its case back.

    That lead may have read that it should stop, and its links were revoked.
    """
    latest = {change.id: change.after for change in undone if change.table == cases.name}
    for case_id, was in latest.items():
        tx.connection.execute(notice.delete().filter_by(link=f"{WORK}/{case_id}", at=undone[0].at))
        case = get_case(tx.connection, case_id)
        had_lost = was and (was["state"] not in OPEN or was["body"] != case.body)
        if had_lost and case.body and case.state in OPEN:
            notify_lead(tx, case, "feedback.notice_restored")


def find_other_head(tx: Change, case: FeedbackCase, answer: CaseAnswer | None) -> str:
    """Return a head of the lead body who did not give this answer, or "" if there is none."""
    heads = heads_of(tx.connection, case, today_of(tx))
    return next((head for head in heads if not answer or head != answer.owner), "")
