"""A group's minutes tell what happened in its own room, and two people sign them."""

from types import SimpleNamespace

import pytest

from hub.auth.audit import ActingUser
from hub.meeting.agenda.agenda import FinishItem
from hub.meeting.sitting.summaries import AppointGroupSecretary, SendSummary
from hub.meeting.speaking.floor import GiveFloor
from hub.meeting.speaking.registration import OpenRegistration
from hub.meeting.speaking.speakers import AskToSpeak
from office.kit.changes import change
from office.sessions.documents.operations import mark_paper_item
from tests.hub.meeting.sentences import CLERK
from tests.office.oversight.proceedings.preparation_helpers import said
from tests.office.papers.paperwork.issuing import issue_paper
from tests.office.secretariat import read_pdf
from tests.office.sessions.session.groups.helpers import PAGE, discussed, planned

pytestmark = [pytest.mark.slow, pytest.mark.timeout(90)]
FIRST, SECOND = (f"/office/papers/group-minutes/1:{room}:g" for room in ("to1", "to2"))


def test_a_groups_minutes_are_worded_signed_and_withheld(office):
    office.hub.environment["NGHITRUONG_LANGUAGE"] = "vi"
    office.opens(
        planned(),
        *discussed(),
        (CLERK, AppointGroupSecretary(room="to2", to="A6")),
        ("A5", OpenRegistration(room="to2")),
        ("A9", AskToSpeak(room="to2")),
        ("A5", lambda meeting: GiveFloor(room="to2", request=next(iter(meeting.requests)))),
        ("A5", FinishItem(room="to2", item="g")),
        ("A5", SendSummary(room="to2", item="g", points=("Giảm phí",), opinions=1)),
    )
    clerk = office.visitor(CLERK)
    clerk.open(PAGE)
    assert FIRST in clerk.page
    first = said(clerk, FIRST)
    assert "Có 3 ý kiến, tổng hợp như sau: - Tăng chi." in first
    assert "Giảm phí" not in first
    assert "tại Tổ 2 lúc" not in first
    assert "Hãy cử Tổ trưởng và thư ký" in first
    assert not office.visitor("A7").browser.get(SECOND).is_success
    assert clerk.open("/office/papers/group-minutes/1:hall:g").status_code == 404

    with office.tables() as engine:
        house = SimpleNamespace(office=engine, clerk=clerk, now=office.hub.clock.now())
        paper = issue_paper(house, "group-minutes:1:to2:g")
        assert paper.notation == "01/BB-HĐND"
        printed = " ".join(read_pdf(clerk.open(f"{SECOND}/file").content, "-layout").split())
        assert "tại Tổ 2 lúc" in printed
        assert "- Giảm phí." in printed
        assert "THƯ KÝ TỔ TRƯỞNG Nguyễn Văn A6 Nguyễn Văn A5" in printed

        pdf = f"/office/signing/{paper.id}/pdf"
        assert clerk.open(pdf).status_code == 200
        with change(engine, ActingUser(CLERK, ""), house.now) as tx:
            mark_paper_item(tx, 1, office.meeting(), "g")
        assert [clerk.open(path).status_code for path in (pdf, SECOND)] == [404, 404]
