"""Moves a report that is really a voter's petition to the register of petitions."""

from sqlalchemy import Connection, select

from hub.catalogue import LANGUAGES, text
from hub.web.requests import PageRequest
from office.casework.feedback import dispatch
from office.casework.feedback.rules import Reason
from office.casework.feedback.screening.queries import ReporterTexts
from office.casework.feedback.screening.tables import moved_to_petitions
from office.casework.feedback.tables import FeedbackCase
from office.casework.petitions import online
from office.casework.petitions import store as petitions
from office.kit.changes import Change


def petition_of(connection: Connection, case: FeedbackCase) -> int | None:
    query = select(moved_to_petitions.c.petition).filter_by(feedback=case.id)
    petition_id: int | None = connection.scalar(query)
    return petition_id


def petition_form(
    connection: Connection, request: PageRequest, case: FeedbackCase
) -> online.OnlinePetitionForm:
    reporter_texts = ReporterTexts(connection, request, case.id)
    typed = reporter_texts.reporters[0].said if reporter_texts.reporters else ""
    words = case.text or reporter_texts.masked(typed) or case.title
    return online.OnlinePetitionForm(connection, request, words, case.place)


def move_to_petitions(tx: Change, case: FeedbackCase, form: online.OnlinePetitionForm) -> None:
    """Enter the petition, and close the case with a remark that gives the petition's code."""
    petition = online.enter(tx, form, case.received_on)
    code = petitions.load_petition(tx.connection, petition).code
    remark = text(LANGUAGES[0], "screening.told_petition", code=code)
    along = bool(form.request.form.get("along"))
    dispatch.reject(tx, case.id, Reason.OUT_OF_SCOPE, remark, with_merged=along)
    tx.insert(moved_to_petitions, feedback=case.id, petition=petition)
