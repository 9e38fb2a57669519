"""Says on the form for a scan how the paper will reach each recipient, and does what is ticked."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any, NamedTuple

from sqlalchemy import select

from office.kit.registry import delivery_channel
from office.outgoing.in_accounts import find_reach, may_follow
from office.outgoing.ink import is_trial
from office.outgoing.reached import note_sent
from office.outgoing.recipients import Delivery, addressees, deliveries_of
from office.outgoing.tables import outgoing

if TYPE_CHECKING:
    from collections.abc import Collection

    from sqlalchemy import Row

    from hub.settings import Settings
    from hub.web.requests import PageRequest
    from office.kit.changes import Change

BY_CHANNEL = "channel"


class Routes(NamedTuple):
    """The lines of "Nơi nhận", by the way in which each gets the paper."""

    in_accounts: list[str]
    by_channel: list[str]
    by_hand: dict[int, str]  # by place in the list: a tick covers only those that it stood beside
    channel_ticked: bool


def find_routes(request: PageRequest, paper: Row[Any]) -> Routes:
    settings, channel = request.site.auth.settings, delivery_channel()
    lines = addressees(paper.recipients)[0]
    with request.site.office.connect() as connection:
        own = find_reach(connection, settings, paper.id, lines, request.now).lines
        linked = channel.reaches(connection, settings, paper, lines, request.now) if channel else []
        is_plain = may_follow(connection, paper.id)
    is_private = paper.session in request.site.sessions.schedule().private
    others = {place: line for place, line in enumerate(lines) if line not in (*own, *linked)}
    return Routes(own, linked, others, is_plain and not (is_private or is_trial(request, paper)))


def send_as_ticked(tx: Change, settings: Settings, id: int, ticks: Collection[str]) -> None:
    """Record the copies that the clerk has sent herself, and hand the paper to the channel."""
    paper = tx.connection.execute(select(outgoing).filter_by(id=id)).one()
    lines = addressees(paper.recipients)[0]
    by_hand = {line for place, line in enumerate(lines) if str(place) in ticks}
    unsent = (row for row in deliveries_of(tx.connection, [id])[id] if row.state == Delivery.UNSENT)
    note_sent(tx, [row.id for row in unsent if row.name in by_hand], "outgoing.sent_by_hand")
    if BY_CHANNEL in ticks and (channel := delivery_channel()):
        channel.send(tx, settings, paper)
