"""Communes are imported as offices list them, and former ones lead to their successors."""

from datetime import date

import pytest

from office.council.places.queries import gazetteer
from office.council.places.rules import Commune, Gazetteer
from office.council.places.tables import communes

PATH = "/office/places"
FILE = """Tên xã;Tổ đại biểu;Từ ngày;Đến ngày;Sáp nhập vào
Thị trấn Khe Sến;;;30/6/2025;Khe Sến
Xã Lộc Hoà;;;30/6/2025;phường Thuỵ An
Xã Khe Sến;Tổ 9;1/7/2025;;
Phường Thụy An;Tổ 1;1/7/2025;;
"""


@pytest.mark.both_databases
def test_a_successor_may_stand_further_down_in_the_file(backoffice):
    clerk = backoffice.clerk
    clerk.open(f"{PATH}/import")
    clerk.follow(
        clerk.fill_in(clerk.follow(clerk.hand_in(f"{PATH}/import", "x.csv", FILE.encode())))
    )
    assert backoffice.rows(communes, "kind", "name", "group_name", "successor") == [
        ("town", "Khe Sến", "", 3),
        ("commune", "Lộc Hoà", "", 4),
        ("commune", "Khe Sến", "Tổ 9", None),
        ("ward", "Thụy An", "Tổ 1", None),
    ]
    clerk.open(f"{PATH}?q=lộc hòa&last_day.0=01/01/1900")
    assert "phường Thuỵ An" in clerk.text()
    clerk.open(edit := f"{PATH}/2/edit")
    for wrong in ({"successor_name": "Lộc Hòa"}, {"last_day": ""}, {"kind": ""}):
        clerk.open(edit)
        assert clerk.fill_in(edit, **wrong).status_code == 400
    assert clerk.fill_in(edit, kind="commune", successor_name="xã Khe Sến").status_code == 303
    with backoffice.office.connect() as connection:
        known, today = gazetteer(connection), date(2026, 11, 2)
    assert known.on(known.find("Lộc Hòa", today), today).title == "xã Khe Sến"


def test_tone_and_kind_tell_namesakes_apart() -> None:
    named = (("commune", "Thụy An"), ("commune", "Thủy An"), ("ward", "Thủy An"))
    known = Gazetteer(Commune(id=at, kind=kind, name=it) for at, (kind, it) in enumerate(named))
    found = [known.find(it, date.max) for it in ("Thuỵ An", "phường Thuỷ An", "Thủy An")]
    assert [it and it.id for it in found] == [0, 2, None]
