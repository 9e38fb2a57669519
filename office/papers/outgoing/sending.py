"""Finds how an outgoing paper will reach each recipient, and sends it when its scan is uploaded.

The clerk ticks the ways of sending on the upload form.
"""

from collections.abc import Collection
from typing import NamedTuple

from hub.settings import Settings
from hub.web.requests import PageRequest
from office.kit.changes import Change
from office.kit.database.records import get_or_404
from office.papers.outgoing.closed import rests_on_closed
from office.papers.outgoing.hooks import delivery_channel
from office.papers.outgoing.in_accounts import find_reach, may_send_automatically
from office.papers.outgoing.ink import is_trial
from office.papers.outgoing.reached import note_sent
from office.papers.outgoing.recipients import Delivery, addressees, recipients_of
from office.papers.outgoing.tables import OutgoingPaper

BY_CHANNEL = "channel"


class Routes(NamedTuple):
    """The lines of "Nơi nhận", by the way in which each gets the paper."""

    in_accounts: list[str]
    by_channel: list[str]
    by_hand: dict[int, str]  # by place in the list: a tick covers only those that it stood beside
    channel_ticked: bool
    is_closed: bool  # it rests on closed business


def find_routes(request: PageRequest, paper: OutgoingPaper) -> Routes:
    """Sort a paper's recipients by route, and decide whether the channel is ticked by default."""
    settings, channel = request.site.auth.settings, delivery_channel()
    lines = addressees(paper.recipients)[0]
    in_accounts = find_reach(request.db, settings, paper.id, lines, request.now).lines
    by_channel = channel.reaches(request.db, settings, paper, lines, request.now) if channel else []
    is_unrestricted = may_send_automatically(request.db, paper.id)
    is_closed = rests_on_closed(request.db, paper.id)
    is_private = paper.session in request.site.sessions.schedule().private
    by_hand = {
        place: line for place, line in enumerate(lines) if line not in (*in_accounts, *by_channel)
    }
    channel_ticked = is_unrestricted and not (is_private or is_trial(request, paper))
    return Routes(in_accounts, by_channel, by_hand, channel_ticked, is_closed)


def send_as_ticked(tx: Change, settings: Settings, id: int, ticks: Collection[str]) -> None:
    """Record the copies that the clerk has sent by hand, and give the paper to the channel.

    `ticks` has places in the list of recipients, and `BY_CHANNEL` if the channel is to send.
    """
    paper = get_or_404(tx.connection, OutgoingPaper, id)
    lines = addressees(paper.recipients)[0]
    by_hand = {line for place, line in enumerate(lines) if str(place) in ticks}
    unsent = (copy for copy in recipients_of(tx.connection, id) if copy.state == Delivery.UNSENT)
    note_sent(tx, [copy.id for copy in unsent if copy.name in by_hand], "outgoing.sent_by_hand")
    if BY_CHANNEL in ticks and (channel := delivery_channel()):
        channel.send(tx, settings, paper)
