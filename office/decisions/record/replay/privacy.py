"""Removes from a replayed screen how other people voted, and their messages.

Stepping from press to press makes a running count reveal each delegate's choice. So the running
count of a named vote is shown only if the names were published in the end.

`then` is the meeting at the replayed moment, and `end` its state today.
"""

from collections.abc import Iterator
from typing import Any

from hub.meeting.kinds import Form
from hub.meeting.people import Role
from hub.meeting.sitting.notices import MESSAGE_KIND
from hub.meeting.state.meeting import Meeting
from hub.meeting.viewers import ViewerKind
from hub.meeting.votes.vote_visibility import sight
from office.decisions.record.replay.shapes import Visitor

Json = dict[str, Any]


class PrivacyFilter:
    """Changes a screen's parts in place, and lists in `omitted` what they now lack."""

    def __init__(self, then: Meeting, end: Meeting, visitor: Visitor) -> None:
        self._then, self._end, self._visitor = then, end, visitor
        self._viewer_kind = ViewerKind.CLERK if Role.CLERK in visitor.roles else ViewerKind.DESK
        self.omitted: set[str] = set()

    def apply(self, parts: Json) -> None:
        for vote in _votes_in(parts):
            self._hide_count(vote)
        own_part = parts["own"]
        if own_part and own_part["person"] != self._visitor.person:
            self._hide_ballots(own_part)
            self._hide_notices(own_part)

    def _are_choices_published(self, vote: str) -> bool:
        """Return whether the visitor may see each person's choice in a vote today."""
        return sight(self._viewer_kind, self._end.votes[vote]).choices

    def _hide_count(self, part: Json) -> None:
        """Remove a named vote's corrections and running tally, unless names are published."""
        then, end = self._then.votes[part["id"]], self._end.votes[part["id"]]
        if then.form is not Form.NAMED or self._are_choices_published(then.id):
            return
        revealing = ("corrections",) if then.ballots == end.ballots else ("corrections", "tally")
        for name in revealing:
            if part.pop(name, None):
                self.omitted.add("count")

    def _hide_ballots(self, own_part: Json) -> None:
        """Remove another person's choices, and that they voted if even that is hidden."""
        person, ballot, past = own_part["person"], own_part.get("ballot"), own_part.get("past", {})
        if ballot and not self._may_know_of(ballot["vote"]):
            del own_part["ballot"]
        elif ballot and not self._may_read(ballot["vote"], person):
            own_part["ballot"] = {key: ballot[key] for key in ("vote", "number", "at")} | {
                "changes": 0
            }
        # Also for whoever has cast none: the note itself must not tell who has.
        vote = self._current_vote(own_part)
        if own_part.get("ballot") != ballot or (vote and not self._are_choices_published(vote)):
            self.omitted.add("ballot")
        if past:
            own_part["past"] = {
                vote: entry if self._may_read(vote, person) else {"cast": entry["cast"]}
                for vote, entry in past.items()
                if self._may_know_of(vote)
            }

    def _current_vote(self, own_part: Json) -> str | None:
        """Return the vote before a room in which the screen's user is on the roll, if any."""
        votes = (self._then.votes.get(room.vote or "") for room in self._then.rooms.values())
        rolls = ((vote.id, vote.frozen.roll) for vote in votes if vote and vote.frozen)
        return next((vote for vote, roll in rolls if own_part["person"] in roll), None)

    def _may_know_of(self, vote: str) -> bool:
        """Return whether the visitor may know who has voted. Only a secret vote hides that."""
        then = self._then.votes[vote]
        return then.form is not Form.SECRET or sight(self._viewer_kind, then).voters

    def _may_read(self, vote: str, person: str) -> bool:
        """Return whether the visitor may see a person's choice as it was at that moment.

        A choice that was changed later is not the one that was published.
        """
        then, end = (meeting.votes[vote].ballots.get(person) for meeting in (self._then, self._end))
        return self._are_choices_published(vote) and then == end

    def _hide_notices(self, own_part: Json) -> None:
        """Remove all of another person's notices, except messages that were sent to everybody."""
        notices = (self._then.notices[key] for key in own_part["notices_order"])
        for_all = [
            notice.id
            for notice in notices
            if notice.kind == MESSAGE_KIND and not (notice.to or notice.group)
        ]
        own_part["notices"] = {key: own_part["notices"][key] for key in for_all}
        own_part["notices_order"] = for_all


def _votes_in(parts: Json) -> Iterator[Json]:
    pending = [parts]
    while pending:
        part = pending.pop()
        if "form" in part and "pressed" in part:
            yield part
        else:
            names = ("vote", "scene", "wall")
            pending += [part[name] for name in names if isinstance(part.get(name), dict)]
