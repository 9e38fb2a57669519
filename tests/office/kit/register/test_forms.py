"""What is typed is understood or kept, acts once, and overwrites no colleague."""

import unicodedata
from concurrent.futures import ThreadPoolExecutor
from datetime import date

import pytest

from hub.auth.service import Door
from hub.clock import localtime, machine_time
from office.kit.forms import Form, NumberField
from office.sessions.guests.forms import GuestForm
from office.sessions.guests.tables import guests
from tests.hub.auth.hall import ADMIN
from tests.hub.web.guests import where
from tests.office.forms import filled
from tests.office.kit.register.stock import LIST, NEW, on_sqlite, stock, undo

EDIT = f"{LIST}/1/edit"
DAYS = ("8/12/2026", " 08-12-26", "8.12.2026", "08122026", "8 12 2026", "ngày 8 tháng 12 năm 2026")
PHONES = ("0912.345.678", "(+84) 912 345 678", "0084 0912345678", "912345678", "84912345678")


@pytest.mark.parametrize(
    ("field", "typed", "value"),
    [
        *(("day", it, date(2026, 12, 8)) for it in (*DAYS, "2026-12-08")),
        *(
            ("day", it, date(2026, 12, 8))
            for it in ("Thứ 3 - 8/12/2026", "7h30 ngày 8/12/2026", "8h 8/12/2026")
        ),
        ("day", "-", None),
        ("phone", "Không có", ""),
        ("reply", "x", "yes"),
        ("reply", "Không dự", "no"),
        *(("phone", it, "0912345678") for it in PHONES),
        ("phone", "842345678", "0842345678"),
        ("phone", "(0238) 3844-522", "02383844522"),
        ("phone", "+856 20 5555 1234", "+8562055551234"),
        ("name", unicodedata.normalize("NFD", " Lê\u00a0 Thị\u200b Huệ\0"), "Lê Thị Huệ"),
        ("note", "một \r\n\r\nhai\n", "một\n\nhai"),
        ("reply", "SE DU", "yes"),
        ("reply", "", "open"),
    ],
)
def test_messy_typing_is_understood(field, typed, value):
    form = GuestForm("vi", {"name": "An", field: typed})
    assert form.accepted()
    assert form.data[field] == value


class GiftForm(Form):
    worth = NumberField("guests.note")


def test_a_sum_is_read_with_its_thousands_and_never_with_a_fraction():
    for typed in ("1500000", "1.500.000 đ", "1,500,000 VND", "1\u00a0500\u00a0000 đồng"):
        form = GiftForm("vi", {"worth": typed})
        assert (form.accepted(), form.data["worth"], form.worth.typed) == (
            True,
            1_500_000,
            "1.500.000",
        )
    for typed in ("1,5", "1,5 triệu", "1.500,000", "1500.000", "-3", "9" * 16):
        assert not GiftForm("vi", {"worth": typed}).accepted()
    assert GiftForm("vi", {"worth": "-"}).data == {"worth": None}


@pytest.mark.parametrize(
    ("field", "typed", "suggestion"),
    [
        ("day", "31/11/2026", "30/11/2026"),
        ("day", "12/25/2026", "25/12/2026"),
        ("day", "8/12/0026", ""),
        ("day", "31/11/26", "30/11/2026"),
        ("day", "28-29/12/2026", "28/12/2026"),
        ("day", "30/11 - 02/12/2026", "30/11/2026"),
        ("day", "8 và 9 tháng 12 năm 2026", "08/12/2026"),
        ("day", "0/0/2026", ""),
        ("phone", "O912345678", "0912345678"),
        ("phone", "091234567", ""),
        ("reply", "báo văn", "Báo vắng"),
        ("name", " \u200b", ""),
        ("name", "a" * 201, ""),
    ],
)
def test_what_is_not_understood_stays_as_typed(field, typed, suggestion):
    form = GuestForm("vi", {"name": "An", field: typed})
    assert not form.accepted()
    assert list(form.errors) == [field]
    assert (form[field].typed, form[field].suggestion) == (typed, suggestion)


@pytest.mark.parametrize("typed", ["8/12", "Sáng 8/12", "8.12", "8-9/12"])
def test_a_day_without_a_year_is_offered_with_the_nearest(typed):
    form = GuestForm("vi", {"name": "An", "day": typed})
    assert not form.accepted()
    offered = GuestForm("vi", {"day": form.day.suggestion}).day.data
    assert (offered.day, offered.month) == (8, 12)
    assert abs(offered - localtime(machine_time()).date()).days <= 184


@on_sqlite
def test_a_double_is_saved_only_after_it_was_shown(backoffice):
    stock(backoffice, "Lê Thị Hòa", "Bình")
    clerk = backoffice.clerk
    for form in (NEW, f"{LIST}/2/edit"):
        clerk.open(form)
        assert clerk.fill_in(form, name="LÊ THỊ HOÀ").status_code == 400
        assert f'href="{LIST}/1"' in clerk.page
        clerk.follow(clerk.fill_in(form))
    clerk.open(EDIT)
    clerk.follow(clerk.fill_in(EDIT, post="Giám đốc"))
    assert backoffice.rows(guests, "name") == [("Lê Thị Hòa",), ("LÊ THỊ HOÀ",), ("LÊ THỊ HOÀ",)]


@on_sqlite
@pytest.mark.slow
def test_errors_stand_in_place_and_a_suggestion_is_taken_without_saving(backoffice):
    clerk = backoffice.clerk
    clerk.open(NEW)
    assert clerk.fill_in(NEW, name='<i>"An"', day="31/11/2026", note="a\nb").status_code == 400
    assert "Còn 1 chỗ cần sửa." in clerk.text()
    assert "Tháng 11 có 30 ngày. Dùng 30/11/2026" in clerk.text()
    clerk.fill_in(NEW, use="day:30/11/2026")
    clerk.fill_in(NEW, check="1")
    assert backoffice.rows(guests, "id") == []
    clerk.follow(clerk.fill_in(NEW))
    assert backoffice.rows(guests, "name", "day", "note") == [
        ('<i>"An"', date(2026, 11, 30), "a\nb")
    ]
    assert "<i>" not in clerk.page + clerk.open(LIST).text


@pytest.mark.both_databases
def test_a_form_sent_many_times_at_once_acts_once_and_with_another_name_again(backoffice):
    clerk = backoffice.clerk
    clerk.open(NEW)
    with ThreadPoolExecutor(4) as pool:
        assert len({*pool.map(lambda _: where(clerk.fill_in(NEW, name="An")), range(4))}) == 1
    clerk.fill_in(NEW, name="Bình")
    assert backoffice.rows(guests, "name") == [("An",), ("Bình",)]


def test_the_second_to_save_sees_both_texts_and_undoes_nothing_else(backoffice):
    stock(backoffice, "An")
    first, second = backoffice.clerk, backoffice.signed_in(ADMIN, Door.DESK)
    first.open(EDIT)
    second.open(EDIT)
    first.follow(first.fill_in(EDIT, post="Giám đốc", body="Sở Y tế"))
    assert second.fill_in(EDIT, post="Chủ tịch", note="Đi xe").status_code == 400
    assert "Lê Thị Thu vừa sửa" in second.text()
    assert "Bản vừa được lưu Giám đốc" in second.text()
    assert filled(second.page, EDIT)["post"] == "Chủ tịch"
    second.follow(second.fill_in(EDIT))
    assert backoffice.rows(guests, "post", "body", "note") == [("Chủ tịch", "Sở Y tế", "Đi xe")]
    assert "Trần Quản Trị sửa Chức vụ: Giám đốc → Chủ tịch" in second.text()
    assert "Không hoàn tác được" in first.send(f"{LIST}/acts?undo").text
    undo(second)
    assert backoffice.rows(guests, "post", "note") == [("Giám đốc", "")]


def test_mending_a_typing_error_does_not_hide_a_colleague_s_change():
    opened, now = GuestForm("vi", None, {"name": "An"}), {"name": "An", "day": date(2026, 1, 2)}
    for typed in ("31/11/2026", "30/11/2026"):
        marks = {f"was:{it.name}": opened.mark(it) for it in opened}
        opened = GuestForm("vi", {"name": "An", "day": typed, **marks}, now)
        assert not opened.accepted()
    assert opened.day.theirs == "02/01/2026"
