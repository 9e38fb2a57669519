"""What of a record the public may read: nothing that happened in private, nothing of the desk's."""

from collections.abc import Iterable
from datetime import date

from msgspec.structs import replace

from hub.meeting.public_record import public_record
from hub.meeting.rules.day_count import day_of
from hub.meeting.sitting.closed import PrivacyDecided, kept_from_export
from hub.meeting.sitting.closed_business import ClosedBusiness, closed_business, every_period
from hub.meeting.sitting.sittings import SittingClosed
from hub.meeting.state.meeting import Item, Meeting
from hub.meeting.state.vote_state import Vote
from hub.meeting.viewers import ViewerKind
from hub.record.chronicle import Act, Chronicle
from hub.record.moments import moment


class Reader:
    """Whoever an export is for: those who work with the record, or the public."""

    def __init__(self, meeting: Meeting, chronicle: Chronicle, *, public: bool) -> None:
        self.public = public
        self.eyes = ViewerKind.PUBLIC if public else ViewerKind.DESK
        self._meeting = meeting
        self._chronicle = chronicle
        kept = public and meeting.settings.closed_stops_export
        self._veils = meeting.privacy.veils if kept else ()
        self.known = public_record(meeting) if kept else meeting
        self.closed = closed_business(meeting, every_period(meeting)) if kept else ClosedBusiness()

    def may_know(self, *moments: int | None) -> bool:
        """Say whether what happened at these moments may be told: none of them was in private."""
        if not self.public:
            return True
        return not any(at is not None and kept_from_export(self._meeting, at) for at in moments)

    def may_know_span(self, since: int, until: int | None) -> bool:
        """Say whether all of what lasted so long may be told: nothing of it was in private."""
        if not self.public or not self._meeting.settings.closed_stops_export:
            return True
        until = self._meeting.at if until is None else until
        return not any(
            stretch.since <= until and (stretch.until is None or since < stretch.until)
            for sitting in self._meeting.sittings.values()
            for stretch in sitting.private
        )

    def moment(self, at: int) -> str:
        """Return what o'clock it was at a time of the journal."""
        return moment(self._meeting.hours.of(at))

    def moment_or_none(self, at: int | None) -> str | None:
        """Return it of a time that may not have come."""
        return None if at is None else self.moment(at)

    def day(self, at: int) -> date:
        """Return on which day it was, by the hall's calendar."""
        return day_of(self._meeting.hours.of(at))

    def acts(self, acts: Iterable[Act]) -> list[Act]:
        """Return those of the acts that may be told of, with the texts that may be."""
        told = [action for action in acts if self._told(action)]
        return [action.listed for action in told] if self.public else told

    def reason(self, action: Act) -> str:
        """Return why something was done, unless that was put down in private."""
        return "" if self._veiled(action.stamp.number) else action.reason

    def sees_item(self, item: str | None) -> bool:
        """Say whether an agenda item may be named."""
        return item not in self.closed.unnamed

    def sees_vote(self, vote: Vote) -> bool:
        """Say whether a vote may be told of: to the public once it is over, and held in public.

        Where it was prepared does not matter: opening it has put the question before everybody.
        """
        if not self.public:
            return True
        over = vote.declared_at is not None or (
            vote.annulled_at is not None and vote.opened_at is not None
        )
        moments = (vote.opened_at, vote.closed_at, vote.declared_at or vote.annulled_at)
        return over and vote.id in self.known.votes and self.may_know(*moments)

    def as_told(self, item: Item) -> Item:
        """Return an item without what was said of it in private."""
        if not self.public:
            return item
        told = self.acts(self._chronicle.items.get(item.id, []))
        reason = next((action.reason for action in reversed(told) if action.reason), "")
        return replace(self.known.items[item.id], reason=reason)

    def _told(self, action: Act) -> bool:
        ends = isinstance(
            action.event, PrivacyDecided | SittingClosed
        )  # the doors are seen to open
        return self.may_know(action.stamp.at) and (ends or not self._veiled(action.stamp.number))

    def _veiled(self, number: int) -> bool:
        return any(veil.covers(number) for veil in self._veils)
