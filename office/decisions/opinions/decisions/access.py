"""Who reads a written decision and who runs it: the same people as for the body's meetings."""

from functools import cached_property

from sqlalchemy import ColumnElement, Connection

from hub.clock import localtime
from hub.meeting.state.host_state import Body
from hub.web.requests import PageRequest
from office.decisions.opinions.decisions import queries
from office.decisions.opinions.decisions.rules import Decision
from office.kit.formats import parse_id
from office.kit.shortcuts import or_404
from office.sessions.meetings.permissions import may_organize


class Access:
    """One user's rights. It reads the bodies once, and only if there is something to check."""

    def __init__(self, connection: Connection, request: PageRequest) -> None:
        self.connection = connection
        self.request = request

    @cached_property
    def bodies(self) -> dict[str, Body]:
        return queries.deciding_bodies(self.connection, self.request.today)

    def organized_bodies(self) -> dict[str, Body]:
        return {key: body for key, body in self.bodies.items() if may_organize(self.request, body)}

    def body_of(self, decision: Decision, at: int | None = None) -> Body:
        """Return a decision's body as it is today, or as it was `at` a time since the sending.

        For a body that has ended or merged, return the copy that the decision stores.
        """
        bodies = self.bodies
        if at is not None and (decision.sent_at or 0) <= at <= self.request.now:
            bodies = queries.deciding_bodies(self.connection, localtime(at).date())
        return bodies.get(decision.body.key, decision.body)

    def organizes(self, decision: Decision) -> bool:
        return may_organize(self.request, self.body_of(decision))

    def is_member(self, decision: Decision) -> bool:
        """Return whether the user was asked to vote, and is not suspended.

        A remote room's link is shared, so it never stands for a member.
        """
        session = self.request.session
        if session.room_only or session.person in self.body_of(decision).suspended:
            return False
        return decision.member(session.person) is not None

    def votes(self, decision: Decision) -> bool:
        """Return whether the user was asked, and is still a member of the body."""
        person = self.request.session.person
        return self.is_member(decision) and person in self.body_of(decision).members

    def enters_paper_ballots(self, decision: Decision) -> bool:
        """Return whether the user may enter paper ballots: an organizer who does not vote."""
        return self.organizes(decision) and not self.is_member(decision)

    def takes_part(self) -> bool:
        """Return whether the user may start or read any decision."""
        return bool(self.organized_bodies() or self.readable())

    def readable(self, *conditions: ColumnElement[bool]) -> list[Decision]:
        """Return the decisions that meet the conditions and that the user may read."""
        return [
            decision
            for decision in queries.list_decisions(self.connection, *conditions)
            if self.is_member(decision) or self.organizes(decision)
        ]

    def requested(self, *, to_organize: bool = False) -> Decision:
        """Return the decision in the path, or raise NotFound if the user may not read it.

        With `to_organize`, the user must also be allowed to run it.
        """
        decision = queries.get_decision(self.connection, parse_id(self.request.path["id"]))
        allowed = self.organizes(decision) or (self.is_member(decision) and not to_organize)
        return or_404(decision if allowed else None)
