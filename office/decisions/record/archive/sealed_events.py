"""Decides which events an archive gives only as a hash, so that the chain can still be checked.

Only the open archive withholds events. It gives one only if `hub/record/may_leave.py` lists all of
its texts and its reason holds no private detail. It never gives one behind closed doors, on a
secret item, or of a vote whose ballots nobody may see.
"""

import json
from collections.abc import Iterable
from typing import TYPE_CHECKING, Any

import msgspec

from hub.meeting.agenda.agenda_tree import new_item_id
from hub.meeting.base import Event
from hub.meeting.kinds import Form, VoteStage
from hub.meeting.registry import decode_event
from hub.meeting.state.meeting import Meeting
from hub.meeting.state.vote_state import Vote
from hub.meeting.votes.vote_start import VotePrepared
from hub.record.may_leave import may_leave, only_listed
from office.decisions.record.account import Account, Part
from office.decisions.record.archive.verify import EXTRACTED
from office.decisions.record.masked_reasons import mask_reasons

if TYPE_CHECKING:
    from db.journal import Row

# Written before anybody knows whether the matter will be dealt with in the open.
PREPARATIONS = frozenset(
    {"SessionPlanned", "SeriesPrepared", "SeriesDropped", "GroupProposed", "GroupChanged"}
    | {"EventsLost"}  # it names votes of any item
)
# The events that begin a matter, whose id is their number, and the field that names it later.
BEGINNINGS = {
    "VotePrepared": "vote",
    "ElectionPlanned": "election",
    "AmendmentProposed": "amendment",
    "QuestionRegistered": "question",
    "QuestionHandedIn": "question",
    "PromiseCaptured": "promise",
    "SpeechRequested": "request",
}
# These only cite a vote; what they say is not the vote's own.
CITING = frozenset(
    {"AgendaAdopted", "CommitteeChosen", "CandidatesClosed", "GroupsAdopted", "AdoptionRevoked"}
)


def withheld_in(account: Account, meeting: Meeting, rows: Iterable[Row]) -> dict[int, str]:
    """Return by number the events whose contents the archive withholds, each with its extract.

    A vote is given whole or not at all, or it could not be recounted. So an event that its recount
    needs has an extract, which is the JSON of what may leave. The others have an empty text.
    """
    if account.part is Part.WHOLE:
        return {}
    event_filter, withheld = _EventFilter(account, meeting), {}
    for row in rows:
        if event_filter.withholds(row):
            withheld[row.number] = ""
        elif not may_leave(event := decode_event(row.body)) or mask_reasons(event) != event:
            withheld[row.number] = _extract(event) if row.name in EXTRACTED else ""
    return withheld


def _extract(event: Event) -> str:
    """Return the JSON of an event's listed parts. Ranks by age stand for birth dates."""
    listed = msgspec.to_builtins(mask_reasons(only_listed(event)), str_keys=True)
    if isinstance(event, VotePrepared) and event.sheet:  # the older candidate may win a tie
        dates = sorted({line.born for line in event.sheet.lines})
        for line, stated in zip(event.sheet.lines, listed["sheet"]["lines"], strict=True):
            stated["born"] = line.born and f"{dates.index(line.born):04}"
    return msgspec.json.encode(listed).decode()


def _is_unseen(vote: Vote) -> bool:
    """Return whether a vote's events would reveal what no screen shows, not even the chair's.

    That is the count of an annulled secret vote, or the choices in a named vote whose names are not
    shown.
    """
    if vote.form is Form.SECRET:
        turned = bool(vote.box and vote.box.shares)  # shares tell the count before the hub does
        return vote.stage is VoteStage.ANNULLED and (vote.is_counted or turned)
    return vote.form is Form.NAMED and not vote.names_shown and bool(vote.ballots)


class _EventFilter:
    def __init__(self, account: Account, meeting: Meeting) -> None:
        export, self.account, self.meeting = account.export, account, meeting
        self.veils = meeting.privacy.veils if meeting.settings.closed_stops_export else ()
        self.hidden = account.secret | (meeting.items.keys() - account.items.keys())
        self.hides_anything = bool(self.veils or self.hidden)
        self.disclosed = {
            "vote": set(account.votes),
            "election": {election.id for election in export.elections},
            "amendment": {amendment.id for amendment in account.amendments},
            "question": {question.id for question in export.questions},
            "promise": {promise.id for promise in export.promises},
            "request": {request.id for request in export.requests},
        }

    def withholds(self, row: Row) -> bool:
        body = json.loads(row.body)
        if row.name in BEGINNINGS:
            body[BEGINNINGS[row.name]] = str(row.number)
        if row.name == "ItemInserted":
            body["item"] = body["item"]["id"] or new_item_id(row.number)
        vote = self.meeting.votes.get(body.get("vote") or "")
        if vote and row.name not in CITING:
            closed = any(veil.held(vote.id) for veil in self.veils)
            return closed or _is_unseen(vote) or vote.id not in self.disclosed["vote"]
        return not self._is_open(row, body)

    def _is_open(self, row: Row, body: dict[str, Any]) -> bool:
        """Return whether an event happened in public, and names nothing that is hidden."""
        happening = self.account.by_number.get(row.number)
        return (
            happening is not None
            and not (self.hides_anything and row.name in PREPARATIONS)
            and not any(veil.covers(row.number) for veil in self.veils)
            and self.hidden.isdisjoint((happening.item, body.get("item")))
            and all(body[key] in ids for key, ids in self.disclosed.items() if body.get(key))
        )
