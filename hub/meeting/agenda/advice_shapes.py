"""The shapes of what the desk is advised, and of what a sitting has still before it."""

from typing import Any

from hub.meeting.kinds import StepKind
from hub.meeting.shape import Shape
from hub.meeting.state.election_state import Post


class StepShape(Shape, frozen=True):
    """A suggested next action for the chair on the agenda item `item`.

    Send `command` to perform it. If `command` is absent, the desk must first ask the user for
    details. `of` is the id of the election, proposal, vote, person or item concerned. `vote` is the
    id of a vote that has already approved the action, which then only needs recording.
    """

    kind: StepKind
    item: str
    command: Any | None = None
    of: str | None = None
    vote: str | None = None


class AheadShape(Shape, frozen=True):
    """The business that remains for a room in this sitting.

    `steps` are the suggestions that follow if the chair skips the desk's `step`. `items` are the
    ids of the remaining agenda items, in the suggested order. `in_groups` are the ids of group
    discussions that have not ended. `owed` is true while the current item still needs its vote.
    `minutes` is the id of the item that has yet to adopt the minutes. `away` lists queued speakers
    and office-holders who are absent or excluded from a closed sitting. `drafts` are the ids of the
    items whose drafts can still go into a common list. `failed_programme` is the id of the rejected
    or annulled vote that leaves the session without an adopted programme. `opening_vote` is the id
    of the item that adopts the programme, if the desk may offer its vote with the first opening.
    `excluded` are those whom a closed sitting excludes now, as `person/ID` or `room/ID`. A room's
    key stands for its displays and its sound. `posts` are those that the title of the current
    item's election names. `unconfirmed` are the ids of elections that still need a confirming
    resolution, for which the programme has no item. `chair_annulled` is true while the hall's
    chair presides by an election that is annulled.
    """

    steps: tuple[StepShape, ...]
    items: tuple[str, ...]
    in_groups: tuple[str, ...]
    away: tuple[str, ...]
    owed: bool
    minutes: str | None = None
    drafts: tuple[str, ...] | None = None
    failed_programme: str | None = None
    opening_vote: str | None = None
    excluded: tuple[str, ...] | None = None
    posts: tuple[Post, ...] | None = None
    unconfirmed: tuple[str, ...] | None = None
    chair_annulled: bool | None = None
