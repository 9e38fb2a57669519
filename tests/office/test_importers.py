"""Every importer has the shared reading of dates, separators, ticks and names."""

from datetime import date

import pytest
from lxml.html import fromstring

from hub.auth.service import Door
from office.casework.feedback.old_cases.importer import IMPORTER as CASES
from office.casework.petitions.fields.slice import FIELDS
from office.casework.petitions.importing.importer import IMPORTER as PETITIONS
from office.casework.petitions.tables import petitions
from office.council.maps.villages.slice import VILLAGES
from office.council.places.slice import COMMUNES
from office.council.units.slice import UNITS
from office.papers.exchange.organs.slice import ORGANS
from office.papers.incoming.book import IMPORTER as INCOMING
from office.sessions.guests.slice import GUESTS
from tests.hub.auth.hall import ADMIN
from tests.office.casework.tasks.workshop import Workshop
from tests.office.sessions.session.reading import typed


def hand_in(clerk, importer, *lines):
    clerk.open(path := f"{importer.path}/import")
    return clerk.follow(clerk.hand_in(path, "ds.csv", "\n".join(lines).encode()))


@pytest.mark.slow
def test_each_list_reads_spaced_commas_and_dates_with_the_month_first(backoffice):
    for importer, dated in (
        (GUESTS.importer, "day"),
        *((it.importer, "first_day") for it in (UNITS, COMMUNES, ORGANS)),
        (INCOMING, "arrived"),
        (CASES, "received"),
        (PETITIONS, "received"),
        (FIELDS.importer, ""),
        (VILLAGES.importer, ""),
    ):
        clerk, fields = backoffice.clerk, importer.form("vi").fields
        if clerk.open(f"{importer.path}/import").status_code == 403:
            clerk = backoffice.signed_in(ADMIN, Door.DESK)
        lines = [", ".join(f'"{it.label.text}"' for it in fields.values())]
        for at, day in enumerate(("11/23/2025", "11/25/2025", "12/4/2025")):
            row = (
                day if name == dated else f"Mục {at}" * it.required for name, it in fields.items()
            )
            lines.append(", ".join(row))
        clerk.open(hand_in(clerk, importer, *lines).partition("?")[0] + "?edit=1.A4")
        assert f'value="{"04/12/2025" if dated else "Mục 2"}"' in clerk.page, importer.name


@pytest.mark.slow
def test_a_guest_list_with_ticks_waits_for_the_order_of_its_dates(backoffice):
    clerk, reply = backoffice.clerk, GUESTS.importer.form("vi").reply
    first, second = list(reply.choices)[1:3]
    head = f"Họ và tên;Ngày dự;{reply.format(first)};{reply.format(second)}"
    rows = ("Lê Thị Thu;11/23/2026;x;", "Ngô Bá Thiện;12/4/2026;;x")
    preview = hand_in(clerk, GUESTS.importer, head, *rows)
    assert "“12/4/2026” là ngày nào?" in clerk.text()
    clerk.follow(clerk.fill_in(preview, **{"answer:t1.A1.B.date_order": "swap"}))
    clerk.follow(clerk.fill_in(preview))
    stored = backoffice.rows(GUESTS.importer.table, "day", "reply")
    assert stored == [(date(2026, 11, 23), first), (date(2026, 12, 4), second)]


@pytest.mark.slow
def test_a_later_file_takes_the_names_that_the_office_has(backoffice):
    shop, clerk = Workshop(backoffice), backoffice.clerk
    shop.found("UBND tỉnh Hương Giang", "ub.an")
    for line in (
        "Sửa cầu.;Nông - lâm nghiệp;Sở Y tế tỉnh",
        "Sửa đập.;nông–lâm nghiệp;SỞ Y TẾ TỈNH HƯƠNG GIANG",
        "Sửa chợ.;Nông lâm nghiệp;Sở Y tế tỉnh Quảng Trị",
    ):
        clerk.follow(clerk.fill_in(hand_in(clerk, PETITIONS, "Nội dung;Lĩnh vực;Cơ quan", line)))
    units = (shop.health.unit, shop.health.unit, None)
    assert backoffice.rows(petitions, "field", "unit") == [
        ("Nông - lâm nghiệp", it) for it in units
    ]


def test_the_dates_of_a_programme():
    def programme(*days):
        rows = (f"{at}|{day}|8h00|Báo cáo {at}" for at, day in enumerate(days, 1))
        lines = "\n".join(["KỲ HỌP THỨ 3", "STT|Ngày|Giờ|Nội dung", *rows])
        return typed.read(typed.grid("Chương trình", lines), typed.LIST)

    reading = programme("11/29/2026", "11/30/2026", "12/1/2026", "2026/12/02")
    assert [it.split()[1] for it in typed.schedule(reading)] == ["29/11", "30/11", "01/12", "02/12"]
    asked = programme("11/30/2026", "12/1/2026").review.questions
    assert "office.ask.date_order" in [it.key for it in asked]
    lunar = programme("19/2/2027", "15/1/2027 ÂL")
    assert "office.import.date_lunar" in [it.key for it in lunar.problems]


def test_registers_refuse_dates_in_an_impossible_order():
    for importer, first, second, faulty in (
        (INCOMING, "dated", "arrived", "dated"),
        *((INCOMING, "arrived", it, it) for it in ("passed_on", "due")),
        *((it.importer, "first_day", "last_day", "last_day") for it in (UNITS, COMMUNES, ORGANS)),
    ):
        for day, refused in (("25/10/2025", True), ("15/11/2025", False)):
            form = importer.form("vi", {first: "15/11/2025", second: day})
            form.validate()
            assert (faulty in form.errors) is refused, (importer.name, second)


def test_the_name_tells_a_communes_peoples_committee_from_the_councils_own():
    for name, kind in (("UBND xã Ưu Lộc", "commune"), ("UBND tỉnh", "peoples_committee")):
        form = UNITS.importer.form("vi", {"name": name, "kind": "UBND"})
        assert (form.validate() and form.kind.data) == kind


@pytest.mark.parametrize(
    "table",
    [
        "STT;Họ đệm;Tên đại biểu\n1;Lê Văn;Thạch",
        "STT;Họ;Tên đệm;Tên khách\n1;Lê;Văn;Thạch",
        "STT;Tên khách;Họ và tên đệm\n1;Thạch;Lê Văn",
        "STT;Họ và tên;Tên\n1;Lê Văn;Thạch",
        "STT;Họ và tên;Tên\n1;Lê Văn Thạch;Thạch",
    ],
)
def test_a_guests_split_name_is_joined(backoffice, table):
    hand_in(backoffice.clerk, GUESTS.importer, table)
    assert fromstring(backoffice.clerk.page).xpath("//td[normalize-space()='Lê Văn Thạch']")
