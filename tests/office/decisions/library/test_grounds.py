"""A badge of force shows its limits, and opens the sentences on which it rests."""

from datetime import date

import pytest
from lxml import html

from office.decisions.library.search.labels import status_label
from office.decisions.record.life.operations import mark
from office.decisions.record.life.rules import LIBRARY, LIFE, Stage
from tests.office.decisions.library.amending import (
    BASE,
    ENDS_2021,
    ENDS_2030,
    EXTENSION,
    add_confirmed,
    base,
    later,
    load,
)
from tests.office.oversight.supervision.life.library_helpers import add
from tests.office.oversight.supervision.life.library_helpers import library as library
from tests.office.oversight.supervision.life.views_helpers import send

REPEAL = f"Bãi bỏ Nghị quyết số {BASE}."


def badges(clerk, path):
    return html.fromstring(clerk.open(path).raise_for_status().text).find_class("force")


def grounds(clerk, path):
    page = clerk.open(path.partition("#")[0]).raise_for_status()
    return html.fromstring(page.text).get_element_by_id("grounds")


def test_a_badge_opens_the_sentences_and_each_leads_to_its_place(library):
    old, _ = add_confirmed(library, base(), EXTENSION)
    clerk = library.house.clerk
    for path in (f"{LIBRARY}?q=91/2018&day=4/1/2028", f"{LIBRARY}/{old}?day=4/1/2028"):
        badge = badges(clerk, path)[0]
        assert "31/12/2030" in badge.text_content()
        assert "day=2028-01-04" in badge.get("href")
    quotes = grounds(clerk, badge.get("href")).findall(".//blockquote")
    first, last, change = (quote.text for quote in quotes)
    assert ("từ ngày 20/7/2018" in first, last, ENDS_2030 in change) == (True, ENDS_2021, True)
    for quote in quotes:
        path, anchor = quote.getnext().find("a").get("href").split("#")
        section = html.fromstring(clerk.open(path).text).get_element_by_id(anchor)
        assert quote.text.split("\n")[-1] in section.text_content()


def test_an_article_has_grounds_of_its_own(library):
    old, _ = add_confirmed(library, base(""), later(f"Bãi bỏ Điều 2 Nghị quyết số {BASE}."))
    clerk = library.house.clerk
    _, of_article = badges(clerk, f"{LIBRARY}/{old}")
    assert "Bãi bỏ Điều 2" in grounds(clerk, of_article.get("href")).text_content()
    assert "Bãi bỏ" not in grounds(clerk, f"{LIBRARY}/{old}?grounds=0-1").text_content()


@pytest.mark.parametrize("asked", ["", "x", "0-1-2-3-4-5", "9" * 50, "0-%00", "²", "0--"])
def test_a_mistyped_address_still_gives_grounds(library, asked):
    [old] = add_confirmed(library, base())
    assert BASE in grounds(library.house.clerk, f"{LIBRARY}/{old}?grounds={asked}").text_content()


def test_what_no_sentence_shows_is_said(library):
    [old], clerk = add_confirmed(library, base()), library.house.clerk
    path = f"{LIBRARY}/{old}?grounds=0"
    assert "cán bộ" not in grounds(clerk, path).text_content()
    with library.change() as tx:
        mark(tx, old, Stage.EXPIRED, date(2040, 1, 1), "")
    new = add(library, "07/2022/NQ-HĐND", issuer="HĐND tỉnh Hương Giang", sections=[])
    assert send(clerk, f"{LIFE}/{new}/relate", kind="annuls", notation=BASE)
    shown = grounds(clerk, path).text_content()
    assert "Ngày 31/12/2039 do cán bộ ghi" in shown
    assert "Không lưu toàn văn" in shown


def test_a_repeal_for_one_commune_leaves_the_act_in_force_elsewhere(library):
    old, new = add_confirmed(library, base(""), later(REPEAL))
    clerk = library.house.clerk
    assert load(library, old).status == "annulled"
    assert send(clerk, f"{LIFE}/{new}/relations/1", area="trên địa bàn xã Vinh Phong")
    label = status_label("en", load(library, old))
    assert label == f"{BASE}: Partly expired, only in xã Vinh Phong"
    badge = badges(clerk, f"{LIBRARY}/{old}")[0]
    assert "chỉ trên địa bàn xã Vinh Phong" in badge.text_content()
    assert "Cán bộ đã ghi hoặc sửa" in grounds(clerk, badge.get("href")).text_content()
    assert BASE in clerk.open(f"{LIBRARY}?state=applying").text


def test_a_badge_names_no_area_if_a_part_is_repealed_everywhere(library):
    of_article = later(f"Bãi bỏ Điều 2 Nghị quyết số {BASE}.", "8/2022/NQ-HĐND")
    old, new, _ = add_confirmed(library, base(""), later(REPEAL), of_article)
    assert send(library.house.clerk, f"{LIFE}/{new}/relations/1", area="xã Vinh Phong")
    assert status_label("en", load(library, old)) == f"{BASE}: Partly expired"


def test_a_pause_ends_on_the_day_that_a_clerk_gives(library):
    old, new = add_confirmed(library, base(""), later(f"Tạm dừng thực hiện Nghị quyết số {BASE}."))
    clerk = library.house.clerk
    assert send(clerk, f"{LIFE}/{new}/relations/1", until="19/01/2022")
    labels = [status_label("en", load(library, old, day)) for day in ("2022-01-19", "2022-01-20")]
    assert labels == [f"{BASE}: Suspended, through 19/01/2022", f"{BASE}: In force"]
    assert "Tạm dừng thực hiện" in grounds(clerk, f"{LIBRARY}/{old}?grounds=0").text_content()
