"""Amended and repealed clauses, in search results and where their links lead."""

import pytest

from office.public.publishing.resolutions.shapes import RESOLUTIONS
from tests.office.public.publishing.plants.library import import_act
from tests.portal.finder.helpers import hits
from tests.portal.outcomes import publish, read
from tests.portal.resolutions.statuses_helpers import (
    AMENDING,
    CITED,
    KEY,
    PAGE,
    ask,
    change,
    text_at,
)

pytestmark = pytest.mark.slow

QUESTION = "nghe nhan ca hue duoc ho tro bao nhieu"
REPEALED = "Đã bị bãi bỏ"
# The long line puts the end of its clause into another passage.
TEXT = f"""Điều 1. Mức hỗ trợ
1. Nghệ nhân ca Huế được hỗ trợ 2.000.000 đồng mỗi tháng.
2. Học viên được hỗ trợ 500.000 đồng mỗi tháng.
Điều 2. Nhạc cụ
Câu lạc bộ hoạt động tốt được cấp đàn tranh hàng năm.
Điều 3. Trang phục
1. Cấp áo dài.
2. Phụ kiện. {"Theo mẫu chung. " * 80}
Cấp khăn vấn.
3. Cấp guốc mộc.
Điều 4. Giao Sở Tài chính thực hiện."""


@pytest.fixture(autouse=True)
def acts(public, street):
    with street.change() as tx:
        import_act(tx, 1, "Về hỗ trợ nghệ nhân ca Huế", TEXT)
    wording = "“1. Nghệ nhân ca Huế được hỗ trợ 3.500.000 đồng mỗi tháng.”"
    change(street, 77, f"Sửa đổi khoản 1 Điều 1 của {CITED} như sau:\n{wording}")
    change(street, 78, f"Bãi bỏ Điều 2 và khoản 2 Điều 3 của {CITED}.")
    publish(public, RESOLUTIONS, KEY)


def test_a_result_has_the_status_of_the_clause_that_it_quotes(public, street):
    [repealed], [valid] = ask(street, "khăn vấn"), ask(street, "áo dài")
    assert (repealed["status"], repealed["snippet"]) == ("repealed", "Cấp khăn vấn.")
    assert (valid["status"], valid["snippet"]) == ("in force", "1. Cấp áo dài.")
    for visitor, path in (public.guest(), "/search"), (street.house.clerk, "/office/search"):
        shown = read(visitor, f"{path}?q=khăn vấn")
        assert "khoản 2 Điều 3" in shown
        assert REPEALED in shown
        assert "một phần" not in shown
        assert ("78/2024" in shown) == (path != "/search")


def test_the_amendment_precedes_the_old_wording_unless_that_is_asked_for(public, street):
    new, old, *_ = ask(street, QUESTION)
    assert "3.500.000" in new["snippet"]
    assert "77/2024" in old["status_label"]
    assert ask(street, f"{QUESTION} 01/2024/NQ-HĐND")[0]["key"] == "n1"
    assert ask(street, "học viên được hỗ trợ bao nhiêu mỗi tháng")[0]["key"] == "n1"
    guest = public.guest()
    assert hits(guest, q=QUESTION)[0] == f"{PAGE}#s1"
    assert "77/2024" not in guest.page
    publish(public, RESOLUTIONS, AMENDING)
    assert hits(guest, q=QUESTION)[:2] == [f"/resolutions/{AMENDING}#s1", f"{PAGE}#s1"]
    for path in ("/search", "/resolutions"):
        assert "Được sửa đổi bởi 77/2024" in read(guest, f"{path}?q={QUESTION}")


def test_an_article_shows_its_status_where_a_link_opens_it(public, street):
    guest, clerk = public.guest(), street.house.clerk
    office_page = ask(street, "áo dài")[0]["url"].partition("/office/")[2].partition("#")[0]
    last = (guest, PAGE, "art_4"), (clerk, f"/office/{office_page}", "s4")
    assert REPEALED in text_at(guest, PAGE, "art_2")
    assert text_at(guest, PAGE, "art_3").count(REPEALED) == 1
    assert not any(REPEALED in text_at(*place) for place in last)
    change(street, 79, f"Bãi bỏ {CITED}.")
    assert all(REPEALED in text_at(*place) for place in last)


def test_syllables_of_other_words_are_only_the_nearest(public):
    for words in ("hang động", "hang dong", "đàn tránh"):
        assert "gần nhất" in read(public.guest(), f"/search?q={words}"), words
    for words in ("đàn tranh", "dan tranh", "nghệ nhân 2024"):
        assert "gần nhất" not in read(public.guest(), f"/search?q={words}"), words
