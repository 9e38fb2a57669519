"""A final vote names the amendments that stood when it opened, to those who may know them."""

from typing import Any

import pytest

from hub.meeting.base import HALL
from hub.meeting.kinds import SeriesKind, SubjectKind
from hub.meeting.sitting.closed import DecidePrivacy
from hub.meeting.state.vote_state import Subject
from hub.meeting.viewers import ViewerKind
from hub.meeting.views import ViewContext, part_json
from hub.meeting.votes.amendments import ProposeAmendment
from hub.meeting.votes.series import Part, PrepareSeries
from hub.meeting.votes.vote_results import AnnulVote
from hub.meeting.votes.vote_start import PrepareVote
from tests.hub.meeting.sentences import CHAIR, CLERK
from tests.hub.meeting.votes.amendments_helpers import Draft
from tests.hub.meeting.voting import AGAINST, PRESENT_80


def seen(world: Draft, part: str = "vote", viewer: ViewerKind = ViewerKind.FLOOR) -> Any:
    return part_json(part, ViewContext(world.meeting, HALL, viewer))


def first_adopted() -> Draft:
    world = Draft()
    return world.decided(world.second, in_favour=10).after(1).decided(world.first).after(1)


def test_the_final_vote_and_its_repeat_name_only_what_was_adopted() -> None:
    world = first_adopted()
    assert "amendments" not in seen(world)
    assert "amendments" not in seen(world.prepared(item="2"))
    assert seen(world.opened(item="3"))["amendments"] == ({"id": world.first},)
    world.closed().declared().prepared(item="3", repeats=world.vote_id)
    assert seen(world)["amendments"] == ({"id": world.first},)


def test_a_common_list_names_the_amendments_of_its_drafts() -> None:
    world = first_adopted()
    about = Subject(kind=SubjectKind.CONSENT, of=world.meeting.next_id)
    parts = (Part(title="Một", item="2"), Part(title="Hai", item="3"))
    world.ask(CHAIR, PrepareSeries(kind=SeriesKind.CONSENT, title="Chung", parts=parts))
    assert seen(world.opened(about=about))["amendments"] == ({"id": world.first},)


def test_a_repeat_that_rejects_takes_it_out_until_the_repeat_is_annulled() -> None:
    world = first_adopted()
    world.opened(repeats=world.vote_id).pressed(PRESENT_80, AGAINST).closed().declared()
    repeat = world.vote_id
    assert "amendments" not in seen(world.after(1).prepared(item="3"))
    world.ask(CHAIR, AnnulVote(vote=repeat, reason="Nhầm"))
    assert seen(world)["amendments"] == ({"id": world.first},)


def test_a_past_vote_keeps_the_text_that_it_was_on() -> None:
    world = first_adopted()
    adopting = world.vote_id
    final = world.opened(item="3").closed().declared().annulled().vote_id
    world.after(1).ask(CHAIR, AnnulVote(vote=adopting, reason="Nhầm"))
    world.decided(world.first, in_favour=10).after(1).opened(item="3")
    assert "amendments" not in seen(world)
    assert seen(world, "votes")["votes"][final]["amendments"] == ({"id": world.first},)


@pytest.mark.parametrize("viewer", [ViewerKind.HALL, ViewerKind.PUBLIC, ViewerKind.OBSERVER])
def test_the_excluded_are_not_told_what_a_closed_sitting_adopted(viewer: ViewerKind) -> None:
    world = Draft()
    world.decided(world.first).ask(CHAIR, DecidePrivacy(sitting="B1", closed=True, reason="Mật"))
    world.decided(world.second).ask(CHAIR, DecidePrivacy(sitting="B1", closed=False, reason="Xong"))
    world.after(1).opened(item="3")
    public = {"id": world.first}
    assert seen(world)["amendments"] == (public, {"id": world.second, "private": True})
    assert seen(world, viewer=viewer)["amendments"] == (public,)
    assert seen(world, "scene")["vote"]["amendments"] == (public,)


def test_a_repeat_that_is_never_declared_changes_nothing() -> None:
    world = first_adopted()
    world.opened(repeats=world.vote_id).pressed(PRESENT_80, AGAINST).annulled()
    assert seen(world.after(1).opened(item="3"))["amendments"] == ({"id": world.first},)


def test_a_long_amendment_gets_the_time_to_be_read_unless_the_chair_names_one() -> None:
    world = Draft()
    long = world.meeting.next_id
    world.ask(CLERK, ProposeAmendment(item="3", text="x" * 3994, body="Ban Pháp chế"))
    world.decided(world.first).after(1)
    assert world.meeting.votes[world.vote_id].seconds == 30
    world.decided(world.second, in_favour=10).after(1).decided(long).after(1)
    assert world.meeting.votes[world.vote_id].seconds == 160
    draft = Subject(kind=SubjectKind.DRAFT)
    for chosen, expected in ((None, 160), (45, 45)):
        world.ask(CHAIR, PrepareVote(title="Dự thảo", item="3", about=draft, seconds=chosen))
        assert seen(world)["seconds"] == expected
