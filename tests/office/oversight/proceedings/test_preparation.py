"""A hearing's plan and a survey's notice: who drafts and reads them, and what they say."""

from datetime import timedelta

import pytest

from hub.auth.service import Door
from tests.hub.meeting.sentences import CLERK
from tests.office.oversight.proceedings.preparation_helpers import (
    MATTER,
    MEETING,
    NOTICE,
    PLAN,
    SURVEYS,
    add_survey,
    plan_hearing,
    said,
)
from tests.office.sessions.meetings.council import LEGAL


@pytest.mark.timeout(90)
def test_the_record_words_a_plan_and_a_notice_for_those_who_lead_the_meeting(office):
    council = plan_hearing(office, 30)
    other = council.planned(LEGAL)
    office.hub.start()
    clerk = office.visitor(CLERK)
    plan = said(clerk, PLAN)
    assert "Thời gian: 08 giờ 30 phút" in plan
    assert f"II. VẤN ĐỀ GIẢI TRÌNH 1. {MATTER}" in plan
    assert "YÊU CẦU GIẢI TRÌNH - Cán bộ 6, Giám đốc Sở Tài chính VI." in plan

    assert add_survey(clerk, council.now + timedelta(days=3)).headers["location"] == NOTICE
    notice = said(clerk, NOTICE)
    assert "Nội dung: Hiện trạng <b>trụ sở." in notice
    assert "LÀM VIỆC - Sở Xây dựng - UBND xã A III." in notice
    assert said(clerk, MEETING).count("Quá hạn") == 1  # the notice, not the plan
    clerk.open("/office")
    assert PLAN in clerk.page
    assert NOTICE in clerk.page

    for person in ("A12", "A10"):  # a stranger to the meeting, and a plain member
        visitor = office.visitor(person, Door.DESK)
        for path in (PLAN, NOTICE, f"{SURVEYS}/1"):
            assert not visitor.browser.get(path).is_success, (person, path)
    for path in (f"/office/meetings/{other}/surveys", f"/office/meetings/{other}/surveys/1"):
        assert clerk.open(path).status_code == 404
    assert clerk.open(f"/office/papers/hearing-plan/{other}").status_code == 404
