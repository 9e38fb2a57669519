"""The hall displays: following the meeting by themselves, or fixed by the desk on one scene."""

from collections.abc import Iterable
from typing import ClassVar

from hub.errors import UserError
from hub.meeting.agenda.next_items import next_item
from hub.meeting.base import HALL, Command, CommandContext, Event, Stamp
from hub.meeting.conditions import (
    MAX_MESSAGE_LENGTH,
    business_room,
    refuse_joined_room,
    require_text,
)
from hub.meeting.kinds import Form, SceneKind, Stage, VoteKind, VoteStage
from hub.meeting.people import Role
from hub.meeting.questioning.question_stages import TURNS, latest_round
from hub.meeting.shapes import ScenePart
from hub.meeting.sitting.closed import sits_in_private
from hub.meeting.speaking.availability import next_to_speak
from hub.meeting.state.meeting import Meeting, Room, Scene
from hub.meeting.state.undoable import undoable
from hub.meeting.state.vote_state import Vote
from hub.meeting.viewers import ViewerKind
from hub.meeting.votes.descriptions import vote_kind
from hub.meeting.votes.effective_results import results_of
from hub.meeting.votes.left_behind import annulled_results, is_left_behind
from hub.meeting.votes.standing_views import standing_on_wall
from hub.meeting.votes.votes import just_annulled

SHOWING = frozenset({Role.PRESIDING, Role.SECRETARY, Role.TECHNICIAN})
STYLES = ("numbers", "bars", "seats")
RUNNING = frozenset({VoteStage.OPEN, VoteStage.COUNTING, VoteStage.CLOSED})
DECLARED = frozenset({VoteStage.DECLARED})
NEEDS = {SceneKind.VOTE: RUNNING, SceneKind.RESULT: DECLARED, SceneKind.TRACKERS: DECLARED}


class ShowScene(Command, frozen=True):
    """Fix the displays of a room on one scene until they follow the meeting again."""

    allowed: ClassVar = SHOWING
    kind: SceneKind
    vote: str | None = None
    style: str = "bars"
    text: str = ""
    summary: str | None = None

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        refuse_joined_room(meeting, self.room)
        text = require_text(self.text, "text_needed", MAX_MESSAGE_LENGTH) if self._speaks() else ""
        vote = self.vote if self.kind in NEEDS else None
        scene = Scene(
            follow=False,
            kind=self.kind,
            vote=vote,
            style=self.style,
            text=text,
            summary=self.summary if self.kind is SceneKind.SUMMARY else None,
        )
        check_scene(meeting, self.room, scene)
        if scene == meeting.rooms[self.room].scene:
            raise UserError("nothing_changed")
        return [SceneShown(room=self.room, scene=scene)]

    def _speaks(self) -> bool:
        return self.kind is SceneKind.NOTICE or bool(self.text.strip())


class FollowMeeting(Command, frozen=True):
    """Let the displays of a room follow the meeting; results are shown in `style`."""

    allowed: ClassVar = SHOWING
    style: str = "bars"

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        refuse_joined_room(meeting, self.room)
        scene = Scene(style=self.style)
        check_scene(meeting, self.room, scene)
        if scene == meeting.rooms[self.room].scene:
            raise UserError("nothing_changed")
        return [SceneShown(room=self.room, scene=scene)]


def check_scene(meeting: Meeting, room: str, scene: Scene) -> None:
    """Raise UserError unless a scene can be shown; a result is shown only once it is declared."""
    if scene.style not in STYLES:
        raise UserError("unknown_style")
    if scene.kind is SceneKind.SUMMARY and scene.summary not in meeting.procedure.summaries:
        raise UserError("unknown_summary")
    if scene.kind not in NEEDS:
        return
    vote = meeting.votes.get(scene.vote or "")
    if vote is None or vote.room != room or _lacks_trackers(meeting, meeting.rooms[room], scene):
        raise UserError("unknown_vote")
    if not _can_show(vote, scene.kind):
        missing = "vote_not_running" if scene.kind is SceneKind.VOTE else "vote_not_declared"
        raise UserError(missing)
    if results_of(meeting).replaced_by(vote.id):
        raise UserError("result_replaced")
    if any(ViewerKind.HALL in veil.eyes and veil.held(vote.id) for veil in meeting.privacy.veils):
        raise UserError("vote_held_in_private")


class SceneShown(Event, frozen=True):
    """The displays of a room show this; for some seconds that can be taken back."""

    scene: Scene
    room: str = HALL

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        room = meeting.rooms[self.room]
        kept = undoable(meeting, room, stamp, self)
        at = stamp.at if _has_box(meeting, room.vote) else None
        return meeting.with_room(self.room, scene=self.scene, scene_at=at, undoable=kept)

    def touches(self, meeting: Meeting) -> Iterable[str]:
        return ()


def scene_of(meeting: Meeting, room: str) -> Scene:
    """Return what a room's displays show: what the desk fixed, else what happens there just now.

    A remote room's displays show the room it joins. A fixed vote or result that can't be shown any
    longer (closed, annulled, replaced) gives way to what happens.
    """
    here = meeting.rooms[business_room(meeting, room)]
    fixed = here.scene
    if not fixed.follow and fixed.kind not in NEEDS:
        return fixed
    stands = not fixed.follow and _can_show(meeting.votes.get(fixed.vote or ""), fixed.kind)
    stands = stands and not results_of(meeting).replaced_by(fixed.vote or "")
    if stands and not _lacks_trackers(meeting, here, fixed):
        return fixed
    return _happening(meeting, here)


def _happening(meeting: Meeting, room: Room) -> Scene:
    """Return the scene that tells what happens in a room: the most pressing thing first."""
    style = room.scene.style
    vote = meeting.votes.get(room.vote or "")
    sitting = meeting.sittings.get(meeting.sitting or "")
    rests = sitting is not None and sitting.stage is Stage.SUSPENDED
    if vote and _can_show(vote, SceneKind.VOTE) and not (rests and vote.form is Form.PAPER):
        return Scene(kind=SceneKind.VOTE, vote=vote.id, style=style)
    if rests:
        return Scene(kind=SceneKind.BREAK, style=style)
    if vote is not None and _is_latest(meeting, room, vote) and not _annulled(meeting, room):
        return Scene(kind=SceneKind.RESULT, vote=vote.id, style=style)
    if is_questioned(meeting, room):
        return Scene(kind=SceneKind.QUESTIONING, style=style)
    if room.speech is not None:
        return Scene(kind=SceneKind.SPEAKER, style=style)
    if vote is not None and _awaits_with_sealing(meeting, vote):
        return Scene(kind=SceneKind.SEALING, style=style)
    return Scene(kind=SceneKind.ITEM if room.item else SceneKind.WELCOME, style=style)


def is_questioned(meeting: Meeting, room: Room) -> bool:
    """Say whether somebody is asked or answers in a room, or is about to in a round."""
    if room.speech is not None:
        return room.speech.kind in TURNS
    now = latest_round(meeting, room.id)
    return now is not None and not now.finished


def _has_box(meeting: Meeting, vote: str | None) -> bool:
    result = meeting.votes.get(vote or "")
    return result is not None and result.box is not None


def _replaces_box(meeting: Meeting, vote: Vote) -> bool:
    """One press annuls a verifiable vote and prepares the next, so the room is told of it now."""
    old = meeting.votes.get(vote.repeats or "")
    gone = old is not None and old.box is not None and old.stage is VoteStage.ANNULLED
    return gone and vote.stage is VoteStage.PREPARED


def _lacks_trackers(meeting: Meeting, room: Room, scene: Scene) -> bool:
    """Screens are sent the trackers of the room's latest vote only."""
    sent = scene.vote == room.vote and _has_box(meeting, room.vote)
    return scene.kind is SceneKind.TRACKERS and not sent


def _awaits_with_sealing(meeting: Meeting, vote: Vote) -> bool:
    """The fingerprint stays until the vote opens, however fast the members confirm it."""
    keys, sitting = meeting.sealing, meeting.sittings.get(meeting.sitting or "")
    serves = keys is not None and not keys.discharged and keys.committee == meeting.committee
    sits = sitting is not None and sitting.stage is Stage.OPEN
    return serves and sits and vote.verifiable and vote.stage is VoteStage.PREPARED


def _can_show(vote: Vote | None, kind: SceneKind) -> bool:
    return vote is not None and vote.stage in NEEDS[kind]


def _is_latest(meeting: Meeting, room: Room, vote: Vote) -> bool:
    """Say whether nothing has begun since a vote was declared: its result stands until then."""
    if vote.stage is not VoteStage.DECLARED or is_left_behind(meeting, vote):
        return False
    item = meeting.items.get(room.item or "")
    # Not by the vote's opening: a break during the count sets the item's `started_at` anew.
    declared_under_it = item and (item.started_at or 0) < (vote.declared_at or 0)
    if vote.item != room.item and vote.is_standalone and not declared_under_it:
        return False  # what belongs to others may be about a draft that is not under way itself
    begun = (item and item.started_at, room.speech and room.speech.started_at)
    return all((at or 0) <= (vote.declared_at or 0) for at in begun)


def _annulled(meeting: Meeting, room: Room) -> Vote | None:
    """Return the vote whose annulment is the room's news: its own vote, or any earlier result."""
    votes = [vote for vote in annulled_results(meeting, room.id) if _may_name(meeting, vote)]
    own = meeting.votes.get(room.vote or "")
    if own and just_annulled(own, meeting.items.get(room.item or "")):
        votes += [] if is_left_behind(meeting, own) else [own]
    return max(votes, key=lambda vote: vote.annulled_event, default=None)


def _may_name(meeting: Meeting, vote: Vote) -> bool:
    """Say whether a display may name a vote. It never names a closed sitting's in public."""
    return sits_in_private(meeting) or not any(veil.held(vote.id) for veil in meeting.privacy.veils)


def _item_of(meeting: Meeting, vote: Vote) -> str | None:
    """Return the item that a vote is on. Some votes are only taken while an item is under way."""
    aside = (VoteKind.PROCEDURE, VoteKind.AGENDA_CHANGE, VoteKind.DRAFTS)
    return None if vote_kind(meeting, vote) in aside else vote.item


def scene_part(meeting: Meeting, room: str, scene: Scene | None = None) -> ScenePart:
    """Return what a room's displays show, or would with `scene`; the vote is left to the views."""
    here = meeting.rooms[business_room(meeting, room)]
    scene = scene or scene_of(meeting, room)
    sitting = meeting.sittings.get(meeting.sitting or "")
    waiting = next_to_speak(meeting, here.id)
    vote, annulled = meeting.votes.get(here.vote or ""), _annulled(meeting, here)
    named = annulled if annulled and _may_name(meeting, annulled) else None
    return ScenePart(
        kind=scene.kind,
        follow=scene.follow,
        style=scene.style,
        text=scene.text,
        summary=scene.summary,
        next_person=waiting.person if waiting else None,
        annulled=bool(annulled or (vote and _replaces_box(meeting, vote))) or None,
        annulled_title=named.title if named else None,
        annulled_item=_item_of(meeting, named) if named else None,
        standing=standing_on_wall(meeting, annulled) if annulled else None,
        next_item=next_item(meeting, room),
        resumes_at=sitting.resumes_at if sitting else None,
        since=here.scene_at if _has_box(meeting, scene.vote) else None,
    )


COMMANDS = (ShowScene, FollowMeeting)
EVENTS = (SceneShown,)
