"""Which step is next, which topics were not chosen, and which item is the resolution."""

import pytest

from hub.errors import UserError
from office.decisions.opinions.rules import Share
from office.oversight.questioning_plan.rules import (
    Progress,
    Step,
    current_steps,
    is_resolution_on_questioning,
    unchosen,
)

TITLES = {"1": "Đất đai", "2": "Đất đai ven biển", "3": "Y tế", "4": "Thêm sau"}


@pytest.mark.parametrize(
    ("started", "begun", "first"),
    [
        ({}, False, "call"),
        ({"call": "sent"}, False, "collect"),
        ({"collect": "waiting"}, False, "collect"),
        ({"collect": "doing", "consult": "done"}, False, "choose"),
        ({"reports": "sent"}, False, "programme"),
        ({"reports": "doing", "programme": "done"}, True, "reports"),
        ({"call": "doing"}, True, "resolution"),
    ],
)
def test_starting_a_step_passes_over_those_before_it(started, begun, first):
    progress = {step: Progress(started.get(step, "todo")) for step in Step}
    assert current_steps(progress, begun=begun)[0] == first


def test_only_topics_below_the_line_are_dropped():
    shares = [Share("ĐẤT ĐAI ven biển (Sở)", 9, True), Share("Đất đai (Sở)", 3, False)]
    shares += [Share("Ý khác", 2, False), Share("Y tế", 0, False)]
    assert unchosen(TITLES, shares) == ["1", "3"]


@pytest.mark.parametrize(
    ("share", "reason"),
    [(Share("Y tế", 0, False), "nothing_chosen"), (Share("Rác thải", 5, True), "unknown_option")],
)
def test_a_result_that_names_no_topic_is_refused(share, reason):
    with pytest.raises(UserError, match=reason):
        unchosen(TITLES, [share])


@pytest.mark.parametrize(
    ("title", "expected"),
    [
        ("Thông qua dự thảo Nghị quyết về hoạt động chất vấn tại kỳ họp thứ 3", True),
        ("NGHỊ QUYẾT CHẤT VẤN VÀ TRẢ LỜI CHẤT VẤN", True),
        ("Báo cáo thực hiện Nghị quyết về chất vấn", False),
        ("Nghị quyết về thực hiện kết luận chất vấn", False),
        ("Chất vấn về Nghị quyết 12", False),
    ],
)
def test_the_item_is_recognised_by_its_title(title, expected):
    assert is_resolution_on_questioning(title) is expected
