"""A hearing's papers are issued, corrected, withdrawn, late, and withheld as secrets."""

from datetime import timedelta

import pytest

from hub.auth.audit import ActingUser
from hub.meeting.state.host_state import MeetingPurpose
from office.council.deadlines.calculator import Deadlines
from office.kit.changes import change
from office.sessions.documents.operations import mark_paper_item
from office.text.official.texts import dated
from tests.hub.meeting.sentences import CLERK
from tests.office.oversight.proceedings.preparation_helpers import (
    MATTER,
    MEETING,
    NOTICE,
    PLAN,
    SURVEYS,
    add_survey,
    house_of,
    plan_hearing,
    said,
)
from tests.office.papers.paperwork.issuing import (
    annul_paper,
    issue_paper,
    last_edition,
    submit_paper,
)
from tests.office.secretariat import read_pdf
from tests.office.sessions.meetings.council import LEGAL

pytestmark = pytest.mark.timeout(180)


@pytest.mark.long
def test_plans_and_notices_over_half_a_year(office):
    council = plan_hearing(office, 150)
    today = council.now.date()
    soon = council.planned(
        LEGAL, starts=council.now + timedelta(days=8), purpose=MeetingPurpose.APPRAISAL
    )
    office.hub.start()
    clerk = office.visitor(CLERK)
    with office.tables() as engine:
        house = house_of(office, clerk, engine)
        due = Deadlines(None).before("hearing_plan", today + timedelta(days=150)).day
        assert f"Gửi chậm nhất ngày {due:%d/%m/%Y}" in said(clerk, MEETING)
        assert issue_paper(house, "hearing-plan:2").notation == "01/KH-TTHĐND"
        printed = " ".join(read_pdf(clerk.open(f"{PLAN}/file").content).split())
        assert f"08 giờ 30 phút, {dated(today + timedelta(days=150))}" in printed
        assert "Phiên giải trình được tổ chức công khai." in printed
        assert PLAN not in clerk.open("/office").text
        assert MATTER in said(office.visitor("A10"), PLAN)  # a member reads it now

        # The survey moves after its notice went out.
        add_survey(clerk, today + timedelta(days=60))
        issue_paper(house, "survey:1")
        add_survey(clerk, today + timedelta(days=90), f"{SURVEYS}/1")
        assert "Hồ sơ đã thay đổi sau khi văn bản này được ban hành" in said(clerk, NOTICE)
        clerk.open(f"{SURVEYS}/1")
        assert "Hãy hủy số" in clerk.fill_in(f"{SURVEYS}/1/remove").text
        annul_paper(house, "survey:1")
        assert issue_paper(house, "survey:1").notation == "02/TB-TTHĐND"
        assert dated(today + timedelta(days=90)) in said(clerk, NOTICE)

        # Another is given up while its notice waits for the signature.
        add_survey(clerk, today + timedelta(days=100))
        submit_paper(house, "survey:2")
        clerk.open(f"{SURVEYS}/2")
        assert clerk.fill_in(f"{SURVEYS}/2/remove").status_code == 303
        assert last_edition(house, "survey:2").state == "returned"

        # A committee's notice is late, and then its meeting is cancelled with one more waiting.
        meeting = f"/office/meetings/{soon}"
        add_survey(clerk, today + timedelta(days=4), f"{meeting}/surveys")
        assert issue_paper(house, "survey:3").notation == "01/TB-BPC"
        assert "Để phục vụ việc thẩm tra, Ban Pháp chế" in said(clerk, "/office/papers/survey/3")
        assert "Ban hành muộn" in said(clerk, meeting)
        add_survey(clerk, today + timedelta(days=5), f"{meeting}/surveys")
        submit_paper(house, "survey:4")
        clerk.open(f"{meeting}/cancel")
        assert clerk.fill_in(f"{meeting}/cancel").status_code == 303
        assert last_edition(house, "survey:4").reason == "Cuộc họp đã hủy."
        assert clerk.open("/office/papers/survey/4").status_code == 404


@pytest.mark.slow
@pytest.mark.parametrize("send", [submit_paper, issue_paper])
def test_a_plan_is_withheld_once_its_matter_is_a_secret(office, send):
    plan_hearing(office, 30)
    office.hub.start()
    clerk = office.visitor(CLERK)
    with office.tables() as engine:
        house = house_of(office, clerk, engine)
        paper = send(house, "hearing-plan:2")
        pdf = f"/office/signing/{paper.id}/pdf"
        assert clerk.open(pdf).status_code == 200
        with change(engine, ActingUser(CLERK, ""), house.now) as tx:
            mark_paper_item(tx, 2, office.meeting(2), "1")
        assert MATTER not in said(clerk, PLAN)
        assert clerk.open(pdf).status_code == 404
        if paper.number:
            assert clerk.open(f"{PLAN}/file").status_code == 400
        else:
            after = last_edition(house, "hearing-plan:2")
            assert (after.state, after.pdf, after.docx) == ("returned", None, None)
