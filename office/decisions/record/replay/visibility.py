"""Decides which past events one visitor may know of, and under which titles."""

from hub.meeting.outside import without_any_closed_period
from hub.meeting.state.meeting import Meeting
from office.decisions.record.account_builder import OF_ITEMS, OF_THE_SITTING, with_children
from office.decisions.record.replay.checkpoints import ReplayedJournal
from office.decisions.record.replay.contents import Entry
from office.decisions.record.replay.secrecy import Secrets
from office.decisions.record.replay.shapes import ReplayQuery

# What anybody in the open hall sees happen.
IN_PLAIN_VIEW = (
    OF_THE_SITTING
    | {"ItemStarted", "ItemFinished", "FloorGiven", "SpeechEnded", "SceneShown", "PageShown"}
    | {"VoteOpened", "VoteClosed", "ResultDeclared", "SheetDeclared", "VoteAnnulled"}
    | {"PresentationStarted", "PresentationStopped", "WallBlanked"}
)


class Visibility:
    """What one visitor may know of a session. `end` is its state today, reduced to that."""

    def __init__(self, replay: ReplayedJournal, query: ReplayQuery) -> None:
        self.replay, self.visitor = replay, query.visitor
        secret = with_children(replay.end, query.secret)
        self.secrets = Secrets(secret, replay.end, replay.contents)
        self._veils = () if self.visitor.at_desk else replay.end.privacy.veils
        self.end = self.secrets.redact_items(self.known(replay.end))

    def known(self, meeting: Meeting) -> Meeting:
        """Return a meeting without its closed periods, unless the visitor may see those."""
        return without_any_closed_period(meeting) if self._veils else meeting

    def is_closed_at(self, number: int) -> bool:
        """Return whether an event lies in a closed period that the visitor may not see."""
        return any(veil.covers(number) for veil in self._veils)

    def may_list(self, entry: Entry) -> bool:
        """Return whether the visitor may see an event in the list."""
        if entry.name in OF_THE_SITTING:
            return True
        secret = entry.item in self.secrets.items or entry.vote in self.secrets.votes
        if secret and entry.name not in OF_ITEMS:
            return False
        return self.visitor.at_desk or (
            entry.name in IN_PLAIN_VIEW and not self.is_closed_at(entry.number)
        )

    def item_title(self, item: str) -> str:
        """Return an item's title with any secret struck out; nothing if the item is hidden."""
        known = self.end.items.get(item)
        return self.secrets.text(known.title) if known else ""

    def vote_title(self, vote: str) -> str:
        """Return a vote's title with any secret struck out; nothing if the vote is hidden."""
        known = self.end.votes.get(vote)
        return self.secrets.text(known.title) if known else ""

    def place_of(self, item: str) -> str:
        return str(self.end.agenda.index(item) + 1) if item in self.end.agenda else ""
