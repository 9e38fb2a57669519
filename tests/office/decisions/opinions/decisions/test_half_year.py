"""Half a year of decisions in writing: one issued, one withdrawn, one corrected, one late."""

import pytest

from tests.hub.auth.hall import HA, SON
from tests.office.decisions.opinions.decisions.bodies import (
    LAN,
    NAM,
    NEW,
    PDF,
    TAM,
    own,
    said,
    step,
)
from tests.office.papers.paperwork.issuing import (
    annul_paper,
    issue_paper,
    last_edition,
    submit_paper,
)
from tests.office.secretariat import filled, read_pdf

pytestmark = [pytest.mark.long, pytest.mark.timeout(300)]
BLANKS = {
    "[Chủ tịch hoặc Phó Chủ tịch…]": "Chủ tịch",
    "[tên xã, phường…]": "xã Tân Phú",
    "[nhiệm kỳ…]": "2026 - 2031",
    "[họ và tên…]": "Lê Văn An",
}


def issued_words(bodies, subject):
    paper = issue_paper(bodies.house, subject, bodies.clerk)
    pdf = bodies.clerk.open(f"/office/papers/{subject.replace(':', '/')}/file").content
    return paper.notation, " ".join(read_pdf(pdf).split())


def ratify_an_election(bodies):
    clerk = bodies.clerk
    clerk.open(f"{NEW}?matter=ratify_election")
    clerk.fill_in(NEW, day="04/12/2026")
    assert "Hãy điền vào chỗ [Chủ tịch hoặc Phó Chủ tịch…]" in clerk.text()
    typed = {name: filled(clerk.page, NEW)[name] for name in ("question", "wording")}
    for blank, words in BLANKS.items():
        typed = {name: value.replace(blank, words) for name, value in typed.items()}
    path = clerk.follow(clerk.fill_in(NEW, submission="Tờ trình số 05/TTr-HĐND.", **typed))
    clerk.follow(clerk.hand_in(f"{path}/files", "Tờ trình.pdf", PDF))
    step(clerk, path, "send")
    for person in (HA, SON, LAN):
        bodies.vote(path, person, "for")
    bodies.days_later(7)
    step(bodies.clerk, path, "declare")
    assert "Trình ký kết quả biểu quyết" in said(bodies.clerk, "/office")
    number, words = issued_words(bodies, "written_resolution:1")
    assert number == "01/NQ-TTHĐND"
    assert "Về việc phê chuẩn kết quả bầu Chủ tịch Hội đồng nhân dân xã Tân Phú" in words
    assert "Xét Tờ trình số 05/TTr-HĐND; Căn cứ kết quả biểu quyết" in words
    assert "ngày 07/12/2026 (3/4 thành viên tán thành" in words
    assert "nhiệm kỳ 2026 - 2031 đối với ông (bà) Lê Văn An." in words
    assert "Trình ký kết quả biểu quyết" not in said(bodies.clerk, "/office")


def withdraw_one(bodies):
    path = bodies.sent()
    phone = bodies.vote(path, SON, "for")
    assert step(bodies.clerk, path, "withdraw", reason=" ").status_code == 400
    step(bodies.clerk, path, "withdraw", reason="Gửi nhầm dự thảo")
    phone.fill_in(f"{own(path)}/ballot", choice="against")
    assert "Phiếu đã bị thu hồi. Lý do: Gửi nhầm dự thảo" in phone.text()
    assert "Biểu quyết bằng văn bản:" not in said(bodies.phone(NAM), "/my")
    assert bodies.clerk.open("/office/papers/written_result/4").status_code == 404


def correct_one(bodies):
    house, clerk = bodies.house, bodies.clerk

    def decide(path, choice):
        for person in (HA, SON):
            bodies.vote(path, person, "for")
        for person in (LAN, NAM):
            step(clerk, path, "paper", person=person, choice=choice)
        step(clerk, path, "declare")

    path = bodies.draft()
    clerk.follow(clerk.hand_in(f"{path}/files", "Dự thảo.pdf", PDF))
    step(clerk, path, "send")
    decide(path, "abstain")
    assert "không được thông qua" in issued_words(bodies, "written_result:2")[1]
    step(clerk, path, "annul", reason="Ghi sai phiếu giấy")
    assert "Văn bản số 01/TB-TTHĐND đã ghi kết quả này" in clerk.refusal()
    annul_paper(house, "written_result:2")
    submit_paper(house, "written_result:2", clerk)
    step(clerk, path, "annul", reason="Ghi sai phiếu giấy")
    assert last_edition(house, "written_result:2").state == "returned"
    assert "/submit" not in clerk.open("/office/papers/written_result/2").text
    again = clerk.follow(step(clerk, path, "repeat"))
    assert "Dự thảo.pdf" in clerk.text()
    step(clerk, again, "send")
    decide(again, "for")
    number, words = issued_words(bodies, "written_result:3")
    assert number == "02/TB-TTHĐND"
    assert "Tổng số thành viên: 4. Tán thành: 4;" in words


def come_late(bodies):
    path = bodies.sent(body="committee:2", day=bodies.day(0), hour="8h30")
    bodies.vote(path, LAN, "for")
    late = bodies.phone(TAM)
    late.open(own(path))
    bodies.clerk.open(path)
    bodies.house.later(40 * 60)
    late.fill_in(f"{own(path)}/ballot", choice="for")
    bodies.clerk.fill_in(f"{path}/paper", person=SON, choice="for")
    assert late.refusal() == "Đã hết hạn, không nhận thêm phiếu."
    assert "Hãy ghi cả ngày và giờ nhận phiếu" in bodies.clerk.refusal()
    step(bodies.phone(LAN), own(path), "declare")
    number, words = issued_words(bodies, "written_result:5")
    assert number == "01/TB-BPC"
    assert "hạn gửi phiếu là 08:30 ngày 05/06/2027" in words
    assert "Tán thành: 1; không tán thành: 0; không biểu quyết: 0; không gửi phiếu: 2." in words
    assert "không được thông qua" in words


def test_half_a_year(bodies):
    ratify_an_election(bodies)
    for days, story in ((30, correct_one), (75, withdraw_one), (75, come_late)):
        bodies.days_later(days)
        story(bodies)
