"""What later acts do to the provisions that give an act's first and last days."""

from types import SimpleNamespace

import pytest

from office.decisions.library import review
from office.decisions.library.indexing import read_missing_dates
from office.decisions.library.sections import split_sections
from office.decisions.library.texts import store_text
from office.decisions.record.life.rules import LIBRARY, LIFE
from office.decisions.record.life.tables import date_provisions
from office.sessions.documents.compare.clauses import Place
from tests.office.decisions.library.amending import (
    BASE,
    ENDS_2021,
    ENDS_2030,
    EXTENSION,
    act_text,
    add_confirmed,
    base,
    later,
    load,
    rewording,
)
from tests.office.decisions.library.search.samples import add_checked
from tests.office.oversight.supervision.life.library_helpers import library as library
from tests.office.oversight.supervision.life.views_helpers import send

OF_BASE = f"Nghị quyết số {BASE}"
NO_END = "Giao Ủy ban nhân dân tỉnh thực hiện."
PART_ENDS = "Điều 2 có hiệu lực đến hết ngày 31/12/2021."


def statuses(library, key, *days):
    return [load(library, key, day).status for day in days]


@pytest.mark.both_databases
@pytest.mark.parametrize("order", [1, -1])
def test_an_extended_act_is_in_force_through_its_new_last_day(library, order):
    old, new = add_confirmed(library, *[base(), EXTENSION][::order])[::order]
    days = "2021-07-19", "2027-01-04", "2030-12-31", "2031-01-01"
    assert statuses(library, old, *days) == ["in_force", "amended", "amended", "expired"]
    assert statuses(library, new, "2027-01-04", "2031-01-01") == ["in_force", "partly_lapsed"]
    assert [load(library, old, day).expires.year for day in days[:2]] == [2021, 2030]
    assert BASE in library.house.clerk.open(f"{LIBRARY}?state=amended&day=4/1/2027").text
    page = library.house.clerk.open(f"{LIBRARY}/{old}?day=4/1/2027").text
    assert "01/01/2031" in page
    assert "01/01/2022" not in page


@pytest.mark.parametrize(
    ("closing", "order", "expected"),
    [
        (
            ENDS_2021,
            f"Sửa đổi Điều 2 {OF_BASE} như sau:\n“Điều 2. Mỗi hộ 500.000 đồng.”",
            "expired",
        ),
        (ENDS_2030, rewording(ENDS_2021), "expired"),
        (NO_END, rewording(ENDS_2021, "3a", "Bổ sung"), "expired"),
        (ENDS_2021, rewording(ENDS_2030, "3a", "Bổ sung"), "uncertain"),
        (ENDS_2021, rewording(NO_END), "uncertain"),
        (ENDS_2021, rewording("Nghị quyết này có hiệu lực đến khi có quy định mới."), "uncertain"),
        (NO_END, rewording("Nghị quyết này hết hiệu lực khi dự án kết thúc."), "uncertain"),
        (ENDS_2021, f"Bãi bỏ Điều 3 {OF_BASE}.", "uncertain"),
        (ENDS_2021, f"Bãi bỏ Điều 2 {OF_BASE}.", "expired"),
        (ENDS_2021, f"Thay cụm từ “2021” bằng cụm từ “2030” tại Điều 3 {OF_BASE}.", "uncertain"),
        (ENDS_2021, f"Thay cụm từ “tỉnh” bằng cụm từ “xã” tại Điều 3 {OF_BASE}.", "expired"),
        (ENDS_2021, f"Kéo dài thời gian thực hiện {OF_BASE} đến hết năm 2030.", "uncertain"),
        (
            f"1. {NO_END}\n2. {ENDS_2021}",
            f"Sửa đổi khoản 2 Điều 3 {OF_BASE} như sau:\n“2. {ENDS_2030}”",
            "amended",
        ),
        (
            f"1. {NO_END}\n2. {ENDS_2021}",
            f"Sửa đổi khoản 1 Điều 3 {OF_BASE} như sau:\n“1. Giao Sở Tài chính thực hiện.”",
            "expired",
        ),
        (PART_ENDS, rewording(PART_ENDS.replace("2021", "2030")), "amended"),
        (PART_ENDS, f"Bãi bỏ Điều 3 {OF_BASE}.", "uncertain"),
    ],
)
def test_the_dates_are_worked_out_again_or_doubted(library, closing, order, expected):
    old, _ = add_confirmed(library, base(closing), later(order))
    assert statuses(library, old, "2021-07-19", "2027-01-04") == ["in_force", expected]


def test_a_part_gets_its_new_last_day(library):
    extension = later(rewording(PART_ENDS.replace("2021", "2030")))
    old, _ = add_confirmed(library, base(PART_ENDS), extension)
    days = "2030-12-31", "2031-01-01"
    found = [load(library, old, day).force(Place("2"), 0).status for day in days]
    assert found == ["in_force", "expired"]


def test_a_postponed_act_repeals_only_from_its_new_first_day(library):
    starts = "Nghị quyết này có hiệu lực từ ngày 01/01/{}."
    body = "Điều 1. Bãi bỏ Nghị quyết số 05/2015/NQ-HĐND.\nĐiều 2. Mỗi hộ 300.000 đồng."
    text = act_text(BASE, f"{body}\nĐiều 3. Hiệu lực thi hành\n{starts.format(2022)}")
    oldest, old, _ = add_confirmed(
        library,
        act_text("05/2015/NQ-HĐND", "Điều 1. Mỗi hộ 100.000 đồng."),
        text.replace(" và có hiệu lực từ ngày 20/7/2018", ""),
        later(rewording(starts.format(2024))),
    )
    assert statuses(library, old, "2023-12-31", "2024-01-01") == ["not_yet", "amended"]
    assert statuses(library, oldest, "2023-12-31", "2024-01-01") == ["in_force", "annulled"]


def test_an_extension_that_comes_after_the_end_is_doubted(library):
    old, _ = add_confirmed(library, base(), later(rewording(ENDS_2030), "7/2023/NQ-HĐND"))
    days = "2022-06-01", "2027-01-04", "2031-01-01"
    assert statuses(library, old, *days) == ["expired", "uncertain", "expired"]


@pytest.mark.parametrize(
    ("order", "expected"),
    [
        ("Bãi bỏ Nghị quyết số 391/2021/NQ-HĐND.", ["uncertain", "expired"]),
        (
            "Sửa đổi Điều 1 Nghị quyết số 391/2021/NQ-HĐND như sau:\n“Điều 1. Khác.”",
            ["uncertain", "uncertain"],
        ),
        (rewording(ENDS_2030.replace("2030", "2035")), ["amended", "amended"]),
    ],
)
def test_what_becomes_of_the_extension_counts(library, order, expected):
    old, *_ = add_confirmed(library, base(), EXTENSION, later(order, "8/2024/NQ-HĐND"))
    days = "2024-01-01", "2027-01-04", "2031-01-01"
    assert statuses(library, old, *days) == ["amended", *expected]


def test_the_dates_follow_each_decision_about_the_extension(library):
    old, new = add_checked(library, base()), add_checked(library, EXTENSION)
    assert load(library, old).status == "uncertain"
    add_confirmed(library)
    with library.change() as tx:
        store_text(
            tx.connection, new, split_sections(EXTENSION.replace("2030", "2025").split("\n"))
        )
    assert statuses(library, old, "2025-12-31", "2026-01-01") == ["amended", "expired"]
    with library.change() as tx:
        review.reject_relations(tx, [1])
    assert statuses(library, old, "2021-12-31", "2022-01-01") == ["in_force", "expired"]


def test_texts_of_an_earlier_release_are_read(library, tmp_path):
    old, _ = add_confirmed(library, base(), EXTENSION)
    with library.change() as tx:
        tx.connection.execute(date_provisions.delete())
    assert load(library, old).status == "expired"
    settings = SimpleNamespace(data_dir=tmp_path)
    read_missing_dates(SimpleNamespace(office=library.house.office, settings=settings))
    assert load(library, old).status == "amended"


@pytest.mark.parametrize(
    ("typed", "expected"),
    [
        ({"redates": "ends", "new_day": "31/12/2030"}, ["amended", "expired"]),
        ({"redates": "ends"}, ["amended", "amended"]),
        ({"redates": "keeps"}, ["expired", "expired"]),
    ],
)
def test_a_clerk_settles_dates_that_were_not_read(library, typed, expected):
    order = f"Thay cụm từ “2021” bằng cụm từ “2030” tại Điều 3 {OF_BASE}."
    old, new = add_confirmed(library, base(), later(order))
    assert send(library.house.clerk, f"{LIFE}/{new}/relations/1", **typed)
    assert statuses(library, old, "2030-12-31", "2031-01-01") == expected


@pytest.mark.parametrize(
    "typed",
    [
        {"kind": "based_on", "area": "xã Vinh Phong"},
        {"kind": "annuls", "until": "31/12/2030"},
        {"kind": "annuls", "redates": "keeps"},
        {"kind": "amends", "redates": "starts"},
        {"kind": "amends", "new_day": "31/12/2030"},
    ],
)
def test_a_limit_that_means_nothing_is_refused(library, typed):
    _, new = add_confirmed(library, base(), later(NO_END))
    assert not send(library.house.clerk, f"{LIFE}/{new}/relate", notation=BASE, **typed)
    assert not load(library, new).made
