"""The clerk's page after personnel votes."""

from datetime import date

import pytest
from msgspec.structs import replace

from hub.auth import accounts
from hub.auth.service import Door
from hub.meeting.kinds import ItemKind
from hub.meeting.people import Role
from hub.meeting.sitting.closed import DecidePrivacy
from hub.meeting.state.election_state import Post
from hub.meeting.state.meeting import Item
from office.council.roster.operations import update_delegate
from office.council.roster.queries import body_kinds
from office.council.roster.rules import with_positions, with_role
from office.kit.changes import change
from office.kit.jobs.tables import jobs
from office.kit.rights.tables import post
from office.papers.paperwork.drafts import paper_path
from office.sessions.documents.operations import mark_paper_item
from office.sessions.documents.tables import documents
from tests.hub.auth.hall import ADMIN, THE_HUB
from tests.hub.meeting.sentences import CHAIR
from tests.office.decisions.personnel.council import (
    COUNCIL_CHAIR,
    LEGAL,
    MATTER,
    PAGE,
    Hall,
    chairs,
    roster_of,
    serve,
)
from tests.office.decisions.personnel.helpers import REQUEST, answer_path, press


def test_an_election_gives_the_request_and_the_roster_and_an_annulment_takes_them_back(backoffice):
    hall, clerk = serve(backoffice, Hall().elects(COUNCIL_CHAIR, "A7")), backoffice.clerk
    clerk.open(PAGE)
    assert "Phê chuẩn: Ủy ban Thường vụ Quốc hội" in clerk.text()
    assert "gửi chậm nhất ngày 07/12/2026" in clerk.text()
    assert "Hồ sơ nhân sự: có 0/3 tài liệu" in clerk.text()
    press(clerk, f"{MATTER}/parts", part=["assessment", "unknown"])
    assert "có 1/3 tài liệu" in clerk.text()
    press(clerk, f"{PAGE}/roster")
    assert (chairs(backoffice, date(2026, 11, 29)), chairs(backoffice)) == (["A1"], ["A7"])
    assert [roster_of(backoffice)[id].title for id in ("A1", "A7")] == ["", "Chủ tịch HĐND"]
    clerk.open(paper_path(REQUEST))
    assert "đối với bà Lê Thị Hoa, đại biểu Hội đồng nhân dân: 70/85 đại biểu" in clerk.text()
    [outsider] = backoffice.committee("NA001")
    assert outsider.open(paper_path(REQUEST)).status_code == 404
    hall.annuls()
    admin = backoffice.signed_in(ADMIN, Door.DESK)
    press(admin, f"{PAGE}/restore")
    assert chairs(backoffice) == ["A1"]
    assert [roster_of(backoffice)[id].title for id in ("A1", "A7")] == ["Chủ tịch HĐND tỉnh", ""]
    assert "Kết quả không còn hiệu lực" in admin.text()


@pytest.mark.slow
def test_reliefs_end_posts_and_mandates_and_only_an_administrator_gives_posts_to_staff(backoffice):
    hall = Hall().adopts("Cho thôi giữ chức vụ Trưởng Ban Pháp chế đối với ông Nguyễn Văn A10")
    hall.adopts("Cho thôi làm nhiệm vụ đại biểu HĐND đối với ông Nguyễn Văn A11")
    hall.adopts("Miễn nhiệm chức vụ Ủy viên UBND đối với ông Không Có")
    hall.elects(Post(id="tb", name="Trưởng Ban Pháp chế HĐND tỉnh khóa XIX"), "A12")
    serve(backoffice, hall.elects(Post(id="ct", name="Chủ tịch UBND tỉnh"), "A7"))
    clerk = accounts.NewAccount(person="A7", name="Lê Thị Hoa", standing=(Role.CLERK,))
    accounts.add(backoffice.site.auth, clerk, THE_HUB, backoffice.now)
    press(backoffice.clerk, f"{PAGE}/roster")
    roster = roster_of(backoffice)
    assert (roster["A10"].positions, roster["A12"].committees) == ((), [LEGAL])
    assert "A11" not in roster
    assert "A11" in roster_of(backoffice, date(2026, 11, 30))
    assert "do quản trị viên cập nhật" in backoffice.clerk.text()
    assert "không có đúng người hoặc chức vụ này" in backoffice.clerk.text()
    assert ("A7", "Chủ tịch") not in backoffice.rows(post, "person", "title")
    admin = backoffice.signed_in(ADMIN, Door.DESK)
    press(admin, f"{PAGE}/roster")
    assert ("A7", "Chủ tịch") in backoffice.rows(post, "person", "title")
    hall.annuls()
    press(backoffice.clerk, f"{PAGE}/restore")
    assert ("A7", "Chủ tịch") not in backoffice.rows(post, "person", "title")


@pytest.mark.slow
def test_an_approval_that_the_desk_expects_goes_into_the_journal(backoffice):
    hall = serve(backoffice, Hall().elects(replace(COUNCIL_CHAIR, approved_by="UBTVQH"), "A7"))
    clerk, path = backoffice.clerk, answer_path(hall)
    clerk.open(path)
    clerk.fill_in(path, document="12/NQ-UBTVQH16", day="29/11/2026")
    assert "từ 30/11/2026 đến hôm nay" in clerk.text()
    clerk.follow(clerk.fill_in(path, day="30/11/2026"))
    assert [one.document for one in hall.election.approvals.values()] == ["12/NQ-UBTVQH16"]
    assert "Đã phê chuẩn 12/NQ-UBTVQH16, 30/11/2026" in clerk.text()


@pytest.mark.slow
def test_closed_and_secret_business_is_not_shown(backoffice):
    resolution = Item(
        id="10", title="Nghị quyết xác nhận kết quả bầu Chủ tịch HĐND tỉnh", kind=ItemKind.VOTE
    )
    hall, clerk = serve(backoffice, Hall(resolution).elects(COUNCIL_CHAIR, "A7")), backoffice.clerk
    press(clerk, f"{MATTER}/draft")
    assert backoffice.rows(documents, "item", "kind") == [("10", "draft_resolution")]
    with change(backoffice.office, THE_HUB, backoffice.now) as tx:
        mark_paper_item(tx, 1, hall.meeting, "9")
    assert "personnel.erasing" in [kind for (kind,) in backoffice.rows(jobs, "kind")]
    hall.ask(CHAIR, DecidePrivacy(sitting="B1", closed=True, reason="Nhân sự"))
    hall.adopts("Miễn nhiệm chức vụ Chủ tịch UBND đối với ông Kín Đáo", "3")
    clerk.open(PAGE)
    assert "không hiện ở đây" in clerk.text()
    assert not any(name in clerk.text() for name in ("Lê Thị Hoa", "Kín Đáo"))
    assert clerk.open(paper_path(REQUEST)).status_code == 404


def test_the_roster_is_not_said_to_agree_after_a_change_by_hand(backoffice):
    serve(backoffice, Hall().elects(COUNCIL_CHAIR, "A7"))
    press(clerk := backoffice.clerk, f"{PAGE}/roster")
    day, chair = date(2026, 11, 30), roster_of(backoffice)["A7"]
    with change(backoffice.office, THE_HUB, backoffice.now) as tx:
        update_delegate(
            tx, day, chair, with_role(chair, "delegate", body_kinds(tx.connection, day))
        )
    assert chairs(backoffice) == []
    clerk.open(PAGE)
    assert "đã khớp" not in clerk.text()
    assert "Đã ghi vào danh sách theo kết quả ngày 30/11/2026" in clerk.text()


@pytest.mark.slow
def test_a_relieved_head_whose_post_was_ended_by_hand_leaves_the_standing_committee(backoffice):
    relief = "Cho thôi giữ chức vụ Trưởng Ban Pháp chế đối với ông Nguyễn Văn A10"
    serve(backoffice, Hall().adopts(relief))
    head = roster_of(backoffice)["A10"]
    seat = [held for held in head.positions if held.kind == "standing"]
    with change(backoffice.office, THE_HUB, backoffice.now) as tx:
        update_delegate(tx, date(2026, 11, 29), head, with_positions(head, seat))
    assert len(roster_of(backoffice)["A10"].positions) == 1
    backoffice.clerk.open(PAGE)
    assert "đã khớp" not in backoffice.clerk.text()
    press(backoffice.clerk, f"{PAGE}/roster")
    assert roster_of(backoffice)["A10"].positions == ()
