"""A written decision over HTTP: its main path, its rights, and what its record withstands."""

from datetime import date, timedelta

import pytest

from hub.auth.service import Door
from hub.clock import localtime
from hub.record.replay import VerificationError
from office.kit.changes import change
from office.kit.database.verify import verify_tables
from office.kit.rights.tables import post
from office.meetings.tables import SWITCHES, body_rules
from office.opinions.decisions.tables import ballots, decisions
from tests.hub.auth.hall import ADMIN, CLERK, HA, SON, THE_HUB
from tests.office.opinions.decisions.bodies import (
    LAN,
    NAM,
    NEW,
    PDF,
    TAM,
    own,
    said,
    step,
    without_button,
)
from tests.office.paperwork.issuing import issue_paper
from tests.office.paperwork.test_editing import finished_in_word, upload
from tests.office.profile.test_profile import save_profile

POLL = "/office/opinions/new"

ARTICLE = "Điều 1. Phê chuẩn ông Lê Văn An, Chủ tịch HĐND xã Tân Phú. UBND tỉnh thực hiện."


@pytest.mark.both_databases
def test_a_tie_is_decided_by_the_chair_and_becomes_a_resolution(bodies):
    clerk, outsider = bodies.clerk, bodies.phone(TAM)
    path = bodies.draft(question="Phê chuẩn kết quả bầu", wording=ARTICLE)
    clerk.follow(clerk.hand_in(f"{path}/files", "Tờ trình.pdf", PDF))
    chair = bodies.phone(HA)
    assert bodies.phone(SON).open(own(path)).status_code == 404, "a draft has asked nobody"
    step(clerk, path, "send")
    assert "Biểu quyết bằng văn bản: Phê chuẩn kết quả bầu" in said(chair, "/my")
    assert chair.open(f"{own(path)}/files/1").content == PDF
    for address in (own(path), f"{own(path)}/files/1"):
        assert outsider.open(address).status_code == 404
    assert bodies.house.signed_in(ADMIN, Door.DESK).open(path).status_code == 404
    assert "Phê chuẩn" not in said(outsider, "/my/decisions")

    bodies.vote(path, HA, "against")
    assert "Đã ghi nhận phiếu: Tán thành" in bodies.vote(path, HA, "for").text()
    bodies.vote(path, SON, "for", remark="Nhất trí | <b>cao")
    bodies.vote(path, LAN, "against")
    assert "Võ Thị Lan, Ủy viên: Đã gửi phiếu" in said(clerk, path)
    assert "còn thành viên chưa gửi" in without_button(clerk, path, "declare").text
    step(clerk, path, "paper", person=NAM, choice="against")
    assert "Công bố kết quả biểu quyết" in said(clerk, "/office")
    clerk.follow(step(clerk, path, "declare"))
    for words in ("Thông qua Tán thành 2/4", "Trước đó: Không tán thành", "do Lê Thị Thu ghi"):
        assert words in said(chair, own(path))
    assert without_button(clerk, path, "declare").status_code == 400
    assert without_button(chair, own(path), "ballot", choice="against", seen="9").status_code == 400

    resolution = said(clerk, "/office/papers/written_resolution/1")
    assert "Về việc phê chuẩn kết quả bầu" in resolution
    assert "(2/4 thành viên tán thành, 2 không tán thành, 0 không biểu quyết" in resolution
    assert f"ý kiến của người đứng đầu). QUYẾT NGHỊ: {ARTICLE}" in resolution
    page = "/office/papers/written_resolution/1"
    upload(clerk, page, finished_in_word(clerk, page, {"2/4": "4/4"}))
    clerk.open(page)
    assert "người được biểu quyết thì không sửa được" in clerk.fill_in(f"{page}/submit").text
    notice = said(clerk, "/office/papers/written_result/1")
    for paper in (resolution, notice):
        assert "Nơi nhận HĐND xã Tân Phú UBND tỉnh Các thành viên" in paper
    assert "Đỗ Văn Nam, Ủy viên Không tán thành Phiếu giấy" in notice
    assert "Cao Đình Quốc Sơn: Nhất trí / <b>cao" in notice
    assert "Phê chuẩn kết quả bầu" in said(clerk, "/office/decisions")


@pytest.mark.slow
def test_an_issued_resolution_offers_its_tasks_and_its_notice_still_waits(bodies):
    clerk, work = bodies.clerk, "Giao Sở Tài chính báo cáo kết quả trước ngày 28/02/2040."
    path = bodies.sent(question="Bổ sung dự toán", wording=f"Điều 1. {work}\nĐiều 2. Đăng tin.")
    for person in HA, SON, LAN, NAM:
        step(clerk, path, "paper", person=person, choice="for")
    step(clerk, path, "declare")
    giving = "/office/tasks/new?subject=written_resolution:1"
    assert giving not in clerk.open(path).text
    issue_paper(bodies.house, "written_resolution:1")
    assert "Trình ký thông báo kết quả: Bổ sung dự toán" in said(clerk, "/office")
    assert giving in clerk.open(path).text
    assert "28/02/2040" in said(clerk, giving)
    issue_paper(bodies.house, "written_result:1")
    assert "thông báo kết quả" not in said(clerk, "/office")
    queries = "q=du+toan", "tab=decisions.tab_ended", "q=dat+dai", "tab=decisions.stage_open"
    listed = ["Bổ sung dự toán" in said(clerk, f"/office/decisions?{it}") for it in queries]
    assert listed == [True, True, False, False]


@pytest.mark.slow
def test_a_ballot_is_recorded_once_and_only_its_member_replaces_it(bodies, tmp_path):
    house, clerk, path = bodies.house, bodies.clerk, bodies.sent()
    step(clerk, path, "paper", person=NAM, choice="for")
    step(clerk, path, "paper", person=NAM, choice="struck")
    step(clerk, path, "paper", person=SON, choice="for")
    phone = bodies.phone(SON)
    assert "Phiếu giấy, do Lê Thị Thu ghi" in said(phone, own(path))
    first = phone.page
    for _ in range(2):
        assert phone.fill_in(f"{own(path)}/ballot", choice="against").status_code == 303
    assert clerk.fill_in(f"{path}/paper", person=SON, choice="for").status_code == 400
    assert "Chỉ họ mới đổi được" in clerk.refusal()
    step(phone, own(path), "ballot", choice="abstain")
    phone.page = first
    phone.fill_in(f"{own(path)}/ballot", choice="against")
    assert "chưa được ghi" in phone.refusal(), "a late copy must not replace the newer ballot"
    assert without_button(phone, own(path), "ballot", choice="struck", seen="9").status_code == 400
    chair = bodies.phone(HA)
    for visitor, address, name in (
        (chair, own(path), "paper"),
        (clerk, path, "ballot"),
        (phone, own(path), "withdraw"),
    ):
        typed = {"person": LAN, "choice": "for", "reason": "x"}
        assert without_button(visitor, address, name, **typed).status_code == 404
    assert house.rows(ballots, "person", "choice", "entered_by") == [
        (NAM, "for", CLERK),
        (NAM, None, CLERK),
        (SON, "for", CLERK),
        (SON, "against", ""),
        (SON, "abstain", ""),
    ]
    verify_tables(house.office, tmp_path)
    with house.office.begin() as connection:
        connection.execute(ballots.update().filter_by(id=5).values(choice="for"))
    with pytest.raises(VerificationError):
        verify_tables(house.office, tmp_path)


@pytest.mark.slow
@pytest.mark.both_databases
def test_a_paper_ballot_that_came_in_time_is_entered_until_the_result(bodies, tmp_path):
    house, path, last_day = bodies.house, bodies.sent(), bodies.day(3)
    for person in (HA, SON):
        bodies.vote(path, person, "for")
    with change(house.office, THE_HUB, house.now) as tx:  # Nam leaves after handing his in
        tx.update(post, 4, last_day=localtime(house.now).date() + timedelta(days=4))
    bodies.days_later(6)
    clerk, in_time = bodies.clerk, {"day": last_day, "hour": "16h55"}
    for typed, refusal in (
        ({}, "cả ngày và giờ"),
        ({"day": last_day}, "cả ngày và giờ"),
        (in_time | {"hour": "17:00"}, "không được tính"),
        (in_time | {"day": "1/1/0001"}, "chưa được gửi"),
        (in_time | {"day": "31/12/9999"}, "chưa đến"),
        (in_time | {"hour": "chiều"}, "chiều"),
    ):
        step(clerk, path, "paper", person=LAN, choice="for", **typed)
        assert refusal in clerk.refusal()
    assert "Không thông qua Tán thành 2/4" in said(clerk, path)
    before = clerk.page
    step(clerk, path, "paper", person=LAN, choice="for", **in_time)
    step(clerk, path, "paper", person=LAN, choice="struck")
    for hour in ("15:00", "16h55", "16h55"):
        step(clerk, path, "paper", person=NAM, choice="for", day=last_day, hour=hour)
    assert len(house.rows(ballots, "id")) == 6
    clerk.page = before
    clerk.fill_in(f"{path}/declare")
    assert "xem lại số phiếu" in clerk.refusal()
    step(clerk, path, "declare")
    assert "Thông qua Tán thành 3/4" in said(clerk, path)
    notice = said(clerk, "/office/papers/written_result/1")
    assert f"Tán thành Phiếu giấy nhận lúc 16:55 ngày {last_day}" in notice
    late = {"person": LAN, "choice": "against", "seen": "9", **in_time}
    assert "Kết quả đã công bố" in without_button(clerk, path, "paper", **late).text
    verify_tables(house.office, tmp_path)


@pytest.mark.slow
def test_sending_fixes_the_words_files_members_and_rule(bodies):
    house, clerk, path = bodies.house, bodies.clerk, bodies.draft()
    unseen = clerk.page
    clerk.follow(clerk.hand_in(f"{path}/files", "Dự thảo.pdf", PDF))
    as_draft, clerk.page = clerk.page, unseen
    assert clerk.fill_in(f"{path}/send").status_code == 400
    step(clerk, path, "send")
    clerk.page = as_draft
    assert clerk.hand_in(f"{path}/files", "Khác.pdf", PDF).status_code == 400
    assert clerk.open(f"{path}/edit").status_code == 400
    assert without_button(clerk, path, "delete").status_code == 400
    with change(house.office, THE_HUB, house.now) as tx:
        tx.update(post, 4, last_day=date(2026, 1, 1))
        texts = {"quorum": "none", "majority": "two_thirds", "secretary": "", "invited": ""}
        tx.insert(body_rules, body="standing:1", **texts, **dict.fromkeys(SWITCHES, True))
    assert without_button(bodies.phone(NAM), own(path), "ballot", choice="for").status_code == 400
    for person in (HA, SON):
        bodies.vote(path, person, "for")
    bodies.days_later(4)
    step(bodies.clerk, path, "declare")
    shown = said(bodies.clerk, path)
    for words in ("Không thông qua Tán thành 2/4", "Không gửi phiếu 2", "Quá nửa tổng số"):
        assert words in shown
    assert "Khác.pdf" not in shown


@pytest.mark.slow
def test_a_commune_finds_it_and_a_head_starts_it_with_a_pin(bodies):
    clerk, head = bodies.clerk, bodies.phone(LAN)
    assert "Chủ tịch HĐND cấp xã" in said(clerk, NEW)
    save_profile(clerk)
    assert clerk.open(POLL).status_code == 404
    assert POLL not in clerk.open(NEW).text
    assert "Chủ tịch HĐND cấp xã" not in said(clerk, NEW)
    for query in ("xin ý kiến bằng văn bản", "biểu quyết bằng văn bản"):
        assert 'href="/office/decisions"' in clerk.open(f"/office/search?q={query}").text
    assert 'href="/office/decisions"' in clerk.open("/office/meetings").text

    assert 'href="/my/decisions"' in head.open("/my").text
    head.open(own(NEW))
    head.fill_in(own(NEW), body="standing:1", question="Việc", day=bodies.day(3))
    assert "Hãy chọn Thường trực hoặc một Ban" in head.text()
    head.fill_in(own(NEW), body="committee:2", wording=ARTICLE)
    assert "Ban không ban hành nghị quyết" in head.text()
    step(head, bodies.draft(head, own(NEW)), "delete")
    assert bodies.house.rows(decisions, "id") == []
    path = bodies.draft(head, own(NEW))
    head.follow(head.hand_in(f"{path}/files", "Dự thảo.pdf", PDF))
    step(head, path, "send")
    assert "Dự thảo.pdf" in said(bodies.phone(TAM), path)
    assert bodies.phone(HA).open(path).status_code == 404


def test_somebody_who_has_left_the_body_is_no_longer_asked_to_vote(bodies):
    path, phone = own(bodies.sent()), bodies.phone(NAM)
    assert f'href="{path}"' in phone.open("/my").text
    with bodies.house.office.begin() as connection:
        connection.execute(post.update().filter_by(person=NAM).values(last_day=date(2020, 1, 2)))
    assert f'href="{path}"' not in phone.open("/my").text
    assert 'id="ballot"' not in phone.open(path).text
    assert "không còn là thành viên" in phone.page


@pytest.mark.slow
def test_votes_and_opinion_forms_share_one_list_and_one_start(bodies):
    clerk = bodies.clerk
    bodies.draft(question="Việc sớm", day=bodies.day(2))
    bodies.draft(question="Việc muộn", day=bodies.day(6))
    bodies.draft(new=POLL, question="Họp ngày nào?", day=bodies.day(4))

    shown = said(clerk, "/office/decisions")
    assert shown.index("Việc muộn") < shown.index("Họp ngày nào?") < shown.index("Việc sớm")
    assert 'href="/office/opinions/1"' in clerk.page
    assert f'class="key gold" href="{NEW}"' in clerk.page
    assert f'href="{POLL}"' in clerk.open(NEW).text
    assert f'href="{NEW}"' in clerk.open(POLL).text
    assert NEW not in clerk.open("/office/opinions/1/edit").text

    assert "Họp ngày nào?" not in said(clerk, "/my/decisions")
    head = bodies.house.signed_in(LAN, Door.DESK)
    bodies.draft(head, question="Việc của Ban")
    assert "Việc của Ban" in said(head, "/office/decisions")
    assert "Họp ngày nào?" not in head.page
    assert POLL not in head.open(NEW).text
