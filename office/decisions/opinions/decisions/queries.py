"""Reads written decisions, their ballots and files, and the bodies that may take them."""

from datetime import date

from msgspec import convert
from sqlalchemy import ColumnElement, Connection, select

from hub.meeting.state.host_state import Body, BodyKind
from office.decisions.opinions.decisions.rules import Ballot, Decision, counted_ballots
from office.decisions.opinions.decisions.tables import ballots, decisions
from office.kit.files.evidence import Evidence
from office.kit.shortcuts import or_404
from office.sessions.meetings.queries import list_bodies

FILES = Evidence(decisions)
UNDECIDED = (
    decisions.c.sent_at.is_not(None)
    & decisions.c.declared_at.is_(None)
    & decisions.c.annulled_at.is_(None)
)


def list_decisions(connection: Connection, *conditions: ColumnElement[bool]) -> list[Decision]:
    query = select(decisions).where(*conditions).order_by(decisions.c.id.desc())
    return [convert(row, Decision, from_attributes=True) for row in connection.execute(query)]


def get_decision(connection: Connection, id: int) -> Decision:
    return or_404(next(iter(list_decisions(connection, decisions.c.id == id)), None))


def is_asked_again(connection: Connection, decision: Decision) -> bool:
    """Return whether the body's last vote on this same question was withdrawn or annulled."""
    same = decisions.c.question == decision.question, decisions.c.id < decision.id
    earlier = list_decisions(connection, *same, decisions.c.sent_at.is_not(None))
    last = next((other for other in earlier if other.body.key == decision.body.key), None)
    return last is not None and last.annulled_at is not None


def ballot_history(connection: Connection, decision: Decision) -> list[Ballot]:
    """Return all ballots of a decision, also replaced ones, the oldest first."""
    query = select(ballots).filter_by(decision=decision.id).order_by(ballots.c.id)
    return [convert(row, Ballot, from_attributes=True) for row in connection.execute(query)]


def current_ballots(connection: Connection, decision: Decision) -> dict[str, Ballot]:
    return counted_ballots(ballot_history(connection, decision))


def ballots_by_decision(connection: Connection, ids: list[int]) -> dict[int, dict[str, Ballot]]:
    if not ids:
        return {}
    history: dict[int, list[Ballot]] = {id: [] for id in ids}
    query = select(ballots).where(ballots.c.decision.in_(ids)).order_by(ballots.c.id)
    for row in connection.execute(query):
        history[row.decision].append(convert(row, Ballot, from_attributes=True))
    return {id: counted_ballots(cast) for id, cast in history.items()}


def deciding_bodies(connection: Connection, day: date) -> dict[str, Body]:
    kinds = (BodyKind.STANDING, BodyKind.COMMITTEE)
    return {key: body for key, body in list_bodies(connection, day).items() if body.kind in kinds}
