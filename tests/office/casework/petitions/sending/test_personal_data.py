"""Flagged personal data enters a petition, and reaches a body, only with a tick."""

import pytest

from office.casework.petitions.sending.batches import PATH
from office.casework.petitions.tables import petitions
from office.papers.outgoing.tables import outgoing
from tests.office.casework.petitions.sending.desk import ROADS
from tests.office.text.privacy.confirming import tick_on

pytestmark = pytest.mark.slow

NAMED = "Bà Phùng Thị Mơ, ĐT 0912333444, đề nghị sửa cầu."


def test_an_edit_and_a_split_ask_about_new_personal_data_only(desk):
    clerk, edit, split = desk.clerk, "/office/petitions/1/edit", "/office/petitions/1/split"
    desk.add("Đề nghị sửa cầu.")
    clerk.open(edit)
    assert clerk.fill_in(edit, text=NAMED).status_code == 400
    assert desk.read(1, "text") == ("Đề nghị sửa cầu.",)
    clerk.follow(clerk.fill_in(edit, confirmed=tick_on(clerk.page)))
    clerk.open(edit)
    clerk.follow(clerk.fill_in(edit, text=f"{NAMED} Cầu đã yếu."))
    assert desk.read(1, "text") == (f"{NAMED} Cầu đã yếu.",)

    clerk.open(split)
    parts = [NAMED, "Gọi 0988777666 để xem cầu."]
    assert clerk.fill_in(split, part=parts).status_code == 400
    assert len(desk.house.rows(petitions, "id")) == 1
    clerk.follow(clerk.fill_in(split, part=parts, confirmed=tick_on(clerk.page)))
    assert desk.house.rows(petitions, "text")[1:] == [(part,) for part in parts]


def test_a_transfer_needs_the_tick_and_submitting_all_leaves_it(desk):
    clerk, path = desk.clerk, f"{PATH}/new/transfer/{desk.add(NAMED)}"
    desk.add("Đề nghị sửa đường.", ROADS)
    clerk.open(PATH)
    clerk.follow(clerk.fill_in(PATH))
    assert desk.house.work()
    assert "có thể có thông tin cá nhân" in clerk.open(PATH).text
    clerk.open(path)
    assert clerk.fill_in(path).status_code == 400
    assert clerk.fill_in(path, edit="1").status_code == 400
    assert desk.house.rows(outgoing, "id") == [(1,)]
    clerk.follow(clerk.fill_in(path, confirmed=tick_on(clerk.page)))
    assert desk.house.rows(outgoing, "state") == [("signing",)] * 2
