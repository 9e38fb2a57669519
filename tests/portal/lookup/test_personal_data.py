"""Petitions that name somebody are flagged, edited and only then published."""

import pytest
from lxml.html import fromstring

from office.casework.petitions import store
from office.casework.petitions.evaluation.tables import voices
from office.casework.petitions.tables import answers, meetings, petitions
from office.kit.derived_columns import empty_text_values
from office.public.publishing.outcomes.tables import public_texts
from tests.office.casework.petitions.likeness.said import raised
from tests.portal.outcomes import publish, read, sweep

LIST, ONE = "/office/publishing?kind=petitions", "/office/publishing/editions/petitions/KN-0001"
PAGE, EDIT = "/petitions/KN-0001", f"{ONE}/text"
QUESTION = "Thiếu <b>thuốc, nha ba tran thi lan co con trai bi ung thu"
PRIVATE = ["tran thi lan", "ung thu", "số nhà 12", "Hùng", "Nguyễn Văn Minh"]


@pytest.fixture
def clerk(public, street):
    day = street.today
    with street.change() as tx:
        met = tx.insert(
            meetings, **empty_text_values(meetings) | {"day": day, "online": False, "voters": 30}
        )
    id = raised(street.house.office, QUESTION, "số nhà 12, xã Ưu Lộc", state="sent", meeting=met)
    with street.change() as tx:
        answer = {"state": "accepted", "text": "Đã cấp cho cháu Nguyễn Văn Minh."}
        tx.insert(answers, **empty_text_values(answers) | answer | {"petition": id})
        store.amend(tx, id, state="evaluated", result="resolved", confirmation="not_done")
        voice = {"place": "", "way": "", "word": "not_done", "remark": "Ông Hùng nói vẫn thiếu"}
        tx.insert(voices, petition=id, origin=id, day=day, **voice)
    return street.house.clerk


def values(clerk, *names: str) -> dict[str, list[str]]:
    return {it: fromstring(clerk.page).xpath(f"//input[@name='{it}']/@value") for it in names}


def mask_and_save(clerk) -> None:
    clerk.open(EDIT)
    clerk.fill_in(EDIT, mask="on")
    clerk.follow(clerk.fill_in(EDIT))


def test_bulk_publishing_shows_every_text_and_holds_back_the_flagged(public, street, clerk):
    guest = public.guest()
    raised(street.house.office, "Cầu yếu", "Dương Phong", state="sent")
    assert "Cầu yếu" not in read(clerk, f"{LIST}&flagged=on")
    assert "tên người, sức khỏe, hoàn cảnh, địa chỉ" in read(clerk, LIST)
    both = values(clerk, "chosen")
    clerk.fill_in(fromstring(clerk.page).get_element_by_id("publish").action, **both)
    assert fromstring(clerk.page).xpath("//mark/text()") == PRIVATE
    assert "<b>thuốc" not in clerk.page
    read(guest, "/petitions/KN-0002", 404)
    assert clerk.fill_in(LIST, **values(clerk, "reviewed"), **both).status_code == 400
    clerk.fill_in(LIST, **values(clerk, "reviewed", "chosen"))
    read(guest, "/petitions/KN-0002")
    read(guest, PAGE, 404)
    clerk.fill_in(LIST, **values(clerk, "reviewed", "confirmed"))
    assert "không có tên" not in read(guest, PAGE)


@pytest.mark.slow
@pytest.mark.both_databases
def test_an_edit_reaches_every_output_and_withdraws_the_earlier_version(public, street, clerk):
    guest = public.guest()
    clerk.open(ONE)
    assert clerk.fill_in(ONE, **values(clerk, "seen")).status_code == 400
    clerk.fill_in(ONE, **values(clerk, "seen", "confirmed"))
    page = read(guest, f"{PAGE}?version=1")
    assert [it for it in PRIVATE if it in page] == PRIVATE
    mask_and_save(clerk)
    publish(public, "petitions", "KN-0001")
    outputs = (f"{PAGE}/thread", f"/feeds{PAGE}.atom", "/data/petitions.json", "/search?q=thuoc")
    for path in (*outputs, "/petitions", PAGE):
        assert "[…]" in read(guest, path)
        assert [it for it in PRIVATE if it in guest.page] == []
    assert "Ông […] nói vẫn thiếu" in guest.page
    read(guest, f"{PAGE}?version=1", 404)
    assert street.house.rows(petitions, "text") == [(QUESTION,)]


@pytest.mark.slow
def test_an_edit_is_checked_again_when_its_source_changes_and_erased_with_it(public, street, clerk):
    mask_and_save(clerk)
    sweep(public)
    clerk.open(EDIT)
    street.do(store.amend, 1, text="Thiếu thuốc ở căn nhà xanh đầu xóm")
    assert clerk.fill_in(EDIT).status_code == 400
    clerk.open(ONE)
    clerk.fill_in(ONE, **values(clerk, "seen"))
    assert "Bản gốc đã thay đổi" in clerk.refusal()
    mask_and_save(clerk)
    publish(public, "petitions", "KN-0001")
    street.do(store.amend, 1, state="received")
    sweep(public)
    with street.house.office.connect() as connection:
        assert connection.execute(public_texts.select()).all() == []
