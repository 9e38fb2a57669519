"""A removal from office is a secret ballot, however its vote is prepared."""

import pytest

from hub.meeting.kinds import Form
from hub.meeting.votes.vote_start import PrepareVote
from tests.hub.meeting.sentences import CHAIR
from tests.hub.meeting.voting import Voting


@pytest.mark.parametrize(
    "title",
    [
        "Bãi nhiệm chức vụ Ủy viên UBND đối với ông Hồ Văn Sáu, đại biểu HĐND",
        "Biểu quyết về việc BÃI NHIỆM ông Sáu theo Nghị quyết 12",
        "mien nhiem ba Nam va bai nhiem ong Sau",
    ],
)
def test_a_removal_cannot_be_open(title: str) -> None:
    world = Voting()
    for form in (Form.NAMED, Form.HANDS):
        world.refused(CHAIR, PrepareVote(title=title, form=form), "removal_is_secret")
    for form in (Form.PAPER, Form.SECRET):
        assert world.ask(CHAIR, PrepareVote(title=title, form=form))


@pytest.mark.parametrize(
    "title",
    [
        "Miễn nhiệm chức vụ Ủy viên UBND đối với ông Hồ Văn Sáu",
        "Nghị quyết về việc bãi nhiệm Ủy viên UBND",
        "Bầu Ban kiểm phiếu bãi nhiệm",
        "Hoãn việc bãi nhiệm ông Sáu",
        "Bãi nhiệm đại biểu HĐND đối với ông Sáu",
    ],
)
def test_the_votes_around_it_can(title: str) -> None:
    assert Voting().ask(CHAIR, PrepareVote(title=title))
