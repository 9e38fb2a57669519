"""One visitor's sight of a session's past: which events they may know of, and in which words."""

from __future__ import annotations

from typing import TYPE_CHECKING

from hub.meeting.outside import without_any_closed_period
from office.record.account_builder import OF_ITEMS, OF_THE_SITTING, with_children
from office.record.replay.secrecy import Secrets

if TYPE_CHECKING:
    from hub.meeting.state.meeting import Meeting
    from office.record.replay.checkpoints import Reel
    from office.record.replay.contents import Entry
    from office.record.replay.shapes import ReplayQuery

# What anybody in the open hall sees happen.
IN_PLAIN_VIEW = (
    OF_THE_SITTING
    | {"ItemStarted", "ItemFinished", "FloorGiven", "SpeechEnded", "SceneShown", "PageShown"}
    | {"VoteOpened", "VoteClosed", "ResultDeclared", "SheetDeclared", "VoteAnnulled"}
    | {"PresentationStarted", "PresentationStopped", "WallBlanked"}
)


class Sight:
    """`end` is the session as the visitor may know it today."""

    def __init__(self, reel: Reel, sought: ReplayQuery) -> None:
        self.reel, self.visitor = reel, sought.visitor
        secret = with_children(reel.end, sought.secret)
        self.secrets = Secrets(secret, reel.end, reel.contents)
        self._veils = () if self.visitor.at_desk else reel.end.privacy.veils
        self.end = self.secrets.unnamed(self.known(reel.end))

    def known(self, meeting: Meeting) -> Meeting:
        """Return a meeting without the closed times that the visitor has no part in."""
        return without_any_closed_period(meeting) if self._veils else meeting

    def veiled(self, number: int) -> bool:
        return any(veil.covers(number) for veil in self._veils)

    def tells(self, entry: Entry) -> bool:
        """Say whether an event may be listed."""
        if entry.name in OF_THE_SITTING:
            return True
        secret = entry.item in self.secrets.items or entry.vote in self.secrets.votes
        if secret and entry.name not in OF_ITEMS:
            return False
        return self.visitor.at_desk or (
            entry.name in IN_PLAIN_VIEW and not self.veiled(entry.number)
        )

    def item_title(self, item: str) -> str:
        known = self.end.items.get(item)
        return self.secrets.text(known.title) if known else ""

    def vote_title(self, vote: str) -> str:
        known = self.end.votes.get(vote)
        return self.secrets.text(known.title) if known else ""

    def place_of(self, item: str) -> str:
        return str(self.end.agenda.index(item) + 1) if item in self.end.agenda else ""
