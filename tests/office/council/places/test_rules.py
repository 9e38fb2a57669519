"""Communes are found as people write them, by their old names too."""

from datetime import date

import pytest

from office.council.places.rules import Commune, Gazetteer, split_kind

OLD, NEW = date(2024, 5, 1), date(2026, 5, 1)
ENDED, BEGUN = {"last_day": date(2025, 6, 30)}, {"first_day": date(2025, 7, 1)}
PLACES = Gazetteer(
    [
        Commune(id=1, kind="ward", name="Hòa Bình", **BEGUN),
        Commune(id=2, kind="commune", name="Hòa Bình", successor=1, **ENDED),
        Commune(id=3, kind="commune", name="Tân Lập", district="Ba Bể", successor=1, **ENDED),
        Commune(id=4, kind="commune", name="Tân Lập", district="Na Rì", successor=4, **ENDED),
        Commune(id=5, kind="commune", name="Phú Lộc"),
        Commune(id=6, kind="commune", name="Phù Lộc"),
    ]
)


@pytest.mark.parametrize(
    ("typed", "day", "district", "meant"),
    [
        ("xã Hoà Bình", OLD, "", 2),
        ("P. HÒA BÌNH", NEW, "", 1),
        ("cử tri phường hoa binh", NEW, "", 1),
        ("Tân Lập", NEW, "Huyện Na Rì", 4),
        ("Tân Lập", OLD, "", None),
        ("Phù Lộc", NEW, "", 6),
        ("phu loc", NEW, "", None),
        ("Hoà Bình (cũ)", NEW, "", 2),
        ("Nơi khác", NEW, "", None),
    ],
)
def test_a_name_finds_one_commune_or_none(typed: str, day: date, district: str, meant: int) -> None:
    assert PLACES.find(typed, day, district) == PLACES.by_id.get(meant)


def test_an_old_commune_leads_to_what_it_has_become() -> None:
    assert PLACES.on(PLACES.by_id[3], NEW).title == "phường Hòa Bình"
    assert PLACES.on(PLACES.by_id[3], OLD).title == "xã Tân Lập"
    assert PLACES.on(PLACES.by_id[4], NEW).id == 4  # it names itself


def test_a_kind_is_taken_off_the_name_it_stands_before() -> None:
    assert split_kind("Đặc khu Hòn Trầm") == ("zone", "Hòn Trầm")
    assert split_kind("Xanh Hải") == ("", "Xanh Hải")


def test_an_heir_is_the_commune_of_that_name_on_the_day_after() -> None:
    assert PLACES.heir(PLACES.by_id[2], "Hòa Bình") == PLACES.by_id[1]
    assert PLACES.heir(PLACES.by_id[3], "Nơi khác") is None


def test_a_list_of_communes_is_told_from_one_commune_under_two_names() -> None:
    assert [it.id for it in PLACES.several("Phú Lộc và xã Phù Lộc", NEW)] == [5, 6]
    assert not PLACES.several("Hòa Bình cũ, phường Hòa Bình", NEW)
