"""When the wall shows the sealing and the trackers of a verifiable vote."""

import pytest

from hub.errors import UserError
from hub.meeting.kinds import SceneKind
from hub.meeting.sitting.closed import DecidePrivacy
from hub.meeting.sitting.hall import ShowScene, scene_part
from hub.meeting.viewers import ViewerKind
from hub.meeting.views import ViewContext, part_json
from tests.hub.meeting.sentences import CHAIR, DELEGATES
from tests.hub.verifiable.council import Council


@pytest.fixture
def council(hub):
    return Council(hub, present=DELEGATES[:45], quorum_needed=False)


def held(council):
    few = DELEGATES[:12]
    return council.sealed().enrolled(few).opened().cast(people=few).closed().counted().declared()


def test_trackers_come_back_until_the_next_vote_shows_its_sealing(council):
    trackers = ShowScene(kind=SceneKind.TRACKERS, vote=held(council).vote_id)
    scene = scene_part(council.ask(CHAIR, trackers).meeting, "hall")
    assert (scene.kind, scene.since) == (SceneKind.TRACKERS, council.meeting.at)
    assert scene_part(council.prepared().meeting, "hall").kind is SceneKind.SEALING
    with pytest.raises(UserError, match="unknown_vote"):
        council.ask(CHAIR, trackers)


def test_a_box_of_a_closed_sitting_stays_off_the_wall_and_its_preview(council):
    held(council.ask(CHAIR, DecidePrivacy(sitting="B1", closed=True, reason="Nhân sự")))
    council.ask(CHAIR, DecidePrivacy(sitting="B1", closed=False, reason="Đã xong"))
    box = part_json("wall", ViewContext(council.meeting, "hall", ViewerKind.DESK))["box"]
    assert (box.get("vote"), box.get("sealing"), box["past"]) == (None, None, {})
    with pytest.raises(UserError, match="vote_held_in_private"):
        council.ask(CHAIR, ShowScene(kind=SceneKind.TRACKERS, vote=council.vote_id))
