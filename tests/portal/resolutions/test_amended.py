"""A resolution's text through its amendments, from the clerk's form to the portal."""

from datetime import date

import pytest
from lxml import html

from office.decisions.record.life.tables import entered, links
from office.decisions.record.resolutions.tables import texts
from office.decisions.record.resolutions.text.fragments import parse_blocks
from office.public.publishing.outcomes.tables import english_titles, wordings
from office.public.publishing.resolutions.amended import as_typed, propose_amended_text
from office.public.publishing.resolutions.comparison import passages
from office.public.publishing.resolutions.shapes import Wording
from office.public.publishing.tables import editions
from tests.portal.outcomes import publish, read, sweep
from tests.portal.resolutions.resolutions_helpers import DAY, KEY, PAGE, issue

FORM, OTHER = "/office/publishing/wordings", "07-2025-nq-hdnd"
ORDER = "Điều 1. Thay cụm từ “mùa lũ” bằng cụm từ “<b>Tết” tại khoản 1 Điều 2."
TEXT = "Điều 1. Mức chi\n1. Hộ nghèo: 5 triệu.\n2. Hộ khác: 2 triệu."


def found(browser, path: str, xpath: str) -> list[str]:
    return html.fromstring(browser.open(path).raise_for_status().text).xpath(xpath)


def enter(clerk, path: str, text: str | None = None) -> int:
    shown = found(clerk, f"{FORM}/{path}", "string(//textarea)")
    return clerk.fill_in(f"{FORM}/{path}", text=shown if text is None else text).status_code


def entitle(clerk, key: str, title: str) -> int:
    clerk.open(f"/office/publishing/editions/resolutions/{key}")
    return clerk.fill_in(f"{FORM}/{key}/title", title=title).status_code


def assert_both_texts_show(guest) -> None:
    for page in (PAGE, f"{PAGE}/compare", f"{PAGE}/compare?old=2&new=1"):
        assert found(guest, page, "//del/text() | //ins/text()") == ["mùa lũ", "<b>Tết"]
        assert found(guest, page, "//a[@class='by']/@href") == [f"/resolutions/{OTHER}"]
    assert "trước mùa lũ." in read(guest, f"{PAGE}?text=1")
    assert "trước <b>Tết." in read(guest, f"{PAGE}?text=2")
    read(guest, f"{PAGE}?text=3", 404)
    assert "Về đê điều" in read(guest, "/search?q=tet")


@pytest.mark.both_databases
def test_changed_words_are_marked_from_publication_until_the_amendment_is_void(public, street):
    guest, clerk = public.guest(), street.house.clerk
    issue(street, "a", "Về đê điều")
    with street.change() as tx:
        made = tx.insert(entered, title="Sửa", notation="07/2025/NQ-HĐND", day=date(2025, 9, 1))
        link = tx.insert(
            links, resolution=f"n{made}", kind="amends", notation="01/NQ-HĐND", year=2025
        )
    publish(public, "resolutions", KEY)
    assert [clerk.open(f"{FORM}/{it}").status_code for it in (KEY, f"{KEY}?by=x", "x")] == [404] * 3
    assert enter(clerk, f"{KEY}?by={OTHER}") == 400, "nothing is changed yet"
    assert enter(clerk, OTHER, ORDER) == enter(clerk, f"{KEY}?by={OTHER}") == 303
    assert "chưa gồm thay đổi này" in read(guest, PAGE)
    assert "Tết" not in guest.page
    read(guest, f"{PAGE}/compare", 404)
    publish(public, "resolutions", KEY)
    assert found(guest, PAGE, "//p[contains(@class,'chg')]//a[@class='by']") == [], (
        "the other is not public"
    )
    publish(public, "resolutions", OTHER)
    assert_both_texts_show(guest)
    with street.change() as tx:
        tx.delete(links, link)
    assert not any("Tết" in read(guest, it) for it in (PAGE, f"{PAGE}?version=2"))


def test_an_amendment_that_is_forgotten_as_a_secret_takes_its_words_along(public, street):
    house = street.house
    made = issue(street, "a", "Kho đạn")
    with street.change() as tx:
        tx.insert(entered, title="Mức chi", notation="07/2025/NQ-HĐND", day=DAY)
        tx.insert(links, resolution=str(made), kind="amends", notation="07/2025/NQ-HĐND", year=2025)
    enter(house.clerk, OTHER, TEXT)
    enter(house.clerk, f"{OTHER}?by={KEY}", f"{TEXT}\n3. Kho đạn: 9 tỷ.")
    assert entitle(house.clerk, KEY, "Arsenal") == entitle(house.clerk, OTHER, "Rates") == 303
    publish(public, "resolutions", OTHER)
    assert "Kho đạn: 9 tỷ. Bổ sung bởi" in read(public.guest(), f"/resolutions/{OTHER}")
    with street.change() as tx:
        tx.connection.execute(texts.delete())
    assert "Kho đạn" not in read(public.guest(), f"/resolutions/{OTHER}")
    sweep(public)
    with house.office.connect() as connection:
        assert [it.text for it in connection.execute(wordings.select())] == [TEXT]
        assert [it.title for it in connection.execute(english_titles.select())] == ["Rates"]
    assert house.rows(editions, "content") == [("",)]


@pytest.mark.slow
def test_an_entered_text_is_corrected_and_removed(street):
    clerk = street.house.clerk
    with street.change() as tx:
        tx.insert(entered, title="Mức chi", notation="07/2025/NQ-HĐND", day=DAY)
    for text in (TEXT, TEXT.replace("5", "8"), ""):
        assert enter(clerk, OTHER, text) == 303
        assert found(clerk, f"{FORM}/{OTHER}", "string(//textarea)").strip() == text


@pytest.mark.slow
def test_the_english_title_is_for_english_readers(public, street):
    guest, clerk = public.guest(), street.house.clerk
    issue(street, "a", "Về đê điều")
    assert [entitle(clerk, KEY, it) for it in ("On <i>dykes", "x" * 601)] == [303, 400]
    publish(public, "resolutions", KEY)
    assert "dykes" not in read(guest, "/resolutions")
    guest.open("/choose?language=en&back=/")
    for page in ("/", "/resolutions?q=dykes", PAGE):
        assert all(it in read(guest, page) for it in ("On <i>dykes", "translated for information"))


@pytest.mark.parametrize(
    ("orders", "after"),
    [
        ("1. Bãi bỏ khoản 2 Điều 1.", TEXT.rpartition("\n")[0]),
        ("Điều 1. Bãi bỏ khoản 2 Điều 1 của Nghị quyết số 09/2020/NQ-HĐND.", TEXT),
        ("Điều 1. Sửa đổi Nghị quyết số 09/2020/NQ-HĐND\n1. Bãi bỏ khoản 2 Điều 1.", TEXT),
        ("1. Bãi bỏ khoản 7 Điều 1.\n2. Tăng mức chi cho hộ nghèo.", TEXT),
        (
            "Điều 1. Sửa đổi khoản 1 Điều 1 Nghị quyết số 07/2025/NQ-HĐND ngày 15/7/2025 như sau:\n"
            "“1. Hộ nghèo: 8 triệu.”",
            TEXT.replace("5", "8"),
        ),
    ],
)
def test_only_clear_orders_for_this_resolution_are_proposed(orders, after):
    assert (
        as_typed(propose_amended_text(parse_blocks(TEXT), "07/2025/NQ-HĐND", parse_blocks(orders)))
        == after
    )


def test_each_change_names_the_amendments_that_made_it():
    steps = TEXT, TEXT.replace("5", "6"), TEXT.replace("5", "7").rpartition("\n")[0]
    every = [
        Wording(tuple(parse_blocks(text)), DAY, key)
        for key, text in zip(("", "a", "b"), steps, strict=True)
    ]
    changes = [(it.place.clause, [by.key for by in it.by]) for it in passages(every)]
    assert changes == [("", []), ("1", ["a", "b"]), ("2", ["b"])]
