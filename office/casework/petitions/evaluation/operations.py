"""Accepts an answer to a petition with a result, or returns it to the body that gave it."""

from datetime import date

from sqlalchemy import Connection, select

from hub.errors import UserError
from office.casework.petitions import store
from office.casework.petitions.answering.operations import notify_body
from office.casework.petitions.evaluation import voters
from office.casework.petitions.evaluation.permissions import is_own
from office.casework.petitions.rules import Result, State
from office.casework.petitions.tables import Petition, PetitionAnswer, answers
from office.council.deadlines.calculator import Deadlines
from office.kit.changes import Change
from office.kit.database.records import fetch_all
from office.kit.rights import actor
from office.kit.text import gist

RETURNING = "evaluation.notice_returned"


def answers_to(connection: Connection, petition: int) -> list[PetitionAnswer]:
    """Return the answers that were sent, the latest first. Drafts are left out."""
    given = select(answers).filter_by(petition=petition).where(answers.c.state != "draft")
    return fetch_all(connection, PetitionAnswer, given.order_by(answers.c.id.desc()))


def judge(
    tx: Change, petition: int, today: date, *, result: str, result_due: date | None, remark: str
) -> None:
    """Give a petition its result and tell its places. If it is resolved, ask them to confirm."""
    _refuse_own(tx, petition)
    store.move(tx, petition, State.EVALUATED, result=result, result_due=result_due)
    _mark_answer(tx, petition, "accepted", remark)
    voters.notify_places(tx, petition, today, asking=result == Result.RESOLVED)


def due_again(deadlines: Deadlines, petition: Petition, today: date) -> date:
    """Return the deadline after an answer is returned. It is never before the first one."""
    counted = deadlines.due("petition_again", today).day
    return max(counted, petition.due or counted)


def give_back(tx: Change, petition: int, reason: str, today: date) -> None:
    """Ask the body for another answer. Until it comes, the petition has no result."""
    _refuse_own(tx, petition)
    again = due_again(Deadlines(tx.connection), store.load_petition(tx.connection, petition), today)
    store.move(tx, petition, State.RETURNED, due_again=again, result="", result_due=None)
    _mark_answer(tx, petition, "returned", reason)
    voters.stop_asking(tx, petition, today)
    notify_body(tx, petition, RETURNING, reason=gist(reason))


def _refuse_own(tx: Change, petition: int) -> None:
    if is_own(
        actor(tx.connection, tx.by.actor, tx.now), store.load_petition(tx.connection, petition)
    ):
        raise UserError("evaluation.own_answer")


def _mark_answer(tx: Change, petition: int, state: str, verdict: str) -> None:
    if given := answers_to(tx.connection, petition):
        tx.update(answers, given[0].id, state=state, verdict=verdict or given[0].verdict)
    elif verdict:
        # An imported petition has a result but no answer, and the body must still learn why.
        row = store.load_petition(tx.connection, petition)
        blank = dict.fromkeys(("notation", "text", "claim", "claim_reason"), "")
        author = {"owner": tx.by.actor, "unit": row.unit, "body": row.body}
        evaluation = {"day": row.answered_on, "state": state, "verdict": verdict}
        tx.insert(answers, petition=petition, **blank, **author, **evaluation)
