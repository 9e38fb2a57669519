"""Moves a report that is really a voter's petition to the register of petitions."""

from __future__ import annotations

from typing import TYPE_CHECKING

from sqlalchemy import select

from hub.catalogue import LANGUAGES, text
from office.feedback import dispatch
from office.feedback.rules import Reason
from office.feedback.screening.queries import Voices
from office.feedback.screening.tables import moved_to_petitions
from office.petitions import online
from office.petitions import store as petitions

if TYPE_CHECKING:
    from sqlalchemy import Connection, RowMapping

    from hub.web.requests import PageRequest
    from office.kit.changes import Change


def petition_of(connection: Connection, case: RowMapping) -> int | None:
    return connection.scalar(select(moved_to_petitions.c.petition).filter_by(feedback=case["id"]))


def petition_form(
    connection: Connection, request: PageRequest, case: RowMapping
) -> online.OnlinePetitionForm:
    voices = Voices(connection, request, case["id"])
    said = voices.rows[0].said if voices.rows else ""
    words = case["text"] or voices.masked(said) or case["title"]
    return online.OnlinePetitionForm(connection, request, words, case["place"])


def move_to_petitions(tx: Change, case: RowMapping, form: online.OnlinePetitionForm) -> None:
    petition = online.enter(tx, form, case["received_on"])
    code = petitions.read(tx.connection, petition)["code"]
    told = text(LANGUAGES[0], "screening.told_petition", code=code)
    dispatch.reject(tx, case["id"], Reason.OUT_OF_SCOPE, told)
    tx.insert(moved_to_petitions, feedback=case["id"], petition=petition)
