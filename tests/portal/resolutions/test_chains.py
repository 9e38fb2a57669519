"""Own dates, amendments of repealed acts and absent texts, in the office and on the portal."""

import re

import pytest
from sqlalchemy import select

from office.decisions.record.life.tables import links
from office.public.publishing.resolutions.shapes import RESOLUTIONS
from tests.office.public.publishing.plants.library import import_act
from tests.portal.outcomes import publish, read
from tests.portal.resolutions.statuses_helpers import CITED, KEY, PAGE, ask, change, text_at

pytestmark = pytest.mark.slow

LAPSED = "Quy định gốc hiện không áp dụng"
TEXT = """Điều 1. Chi mua bàn cờ 100.000 đồng.
Điều 2. Hộ ở thôn bản nộp 15.000 đồng.
Điều 3. Hiệu lực thi hành
1. Nghị quyết này có hiệu lực từ ngày 01/8/2024, trừ quy định tại khoản 2 Điều này.
2. Điều 2 của Nghị quyết này có hiệu lực từ ngày 01/01/2090."""


@pytest.fixture(autouse=True)
def act(public, street):
    with street.change() as tx:
        import_act(tx, 1, "Về giải cờ tướng", TEXT)
    publish(public, RESOLUTIONS, KEY)


def searches(public, street, words):
    pages = (public.guest(), "/search"), (street.house.clerk, "/office/search")
    return [" ".join(read(visitor, f"{path}?q={words}").split()) for visitor, path in pages]


def test_an_article_with_a_later_day_is_not_yet_in_force(public, street):
    for shown in searches(public, street, "thôn bản nộp"):
        assert "01/2024/NQ-HĐND, Điều 2: Chưa có hiệu lực" in shown
        assert "Còn hiệu lực" not in shown
    assert ask(street, "bàn cờ 100.000")[0]["status"] == "in force"
    assert "2090" in text_at(public.guest(), PAGE, "art_2")
    assert "Chưa có hiệu lực" in text_at(street.house.clerk, "/office/library/n1", "s2")


def test_the_amendment_of_a_repealed_act_says_so(public, street):
    change(street, 77, f"Sửa đổi Điều 1 {CITED} như sau:\n“Điều 1. Chi mua bàn cờ 250.000 đồng.”")
    change(street, 78, f"Bãi bỏ {CITED}.")
    publish(public, RESOLUTIONS, "77-2024-nq-hdnd-n2")
    page = "/resolutions/77-2024-nq-hdnd-n2"
    assert "01/2024/NQ-HĐND: Đã bị bãi bỏ" in read(public.guest(), page)
    assert "78/2024" not in read(public.guest(), page)
    publish(public, RESOLUTIONS, "78-2024-nq-hdnd-n3")
    pages = read(public.guest(), page), read(street.house.clerk, "/office/library/n2")
    for shown in (*searches(public, street, "bàn cờ 250.000"), *pages):
        assert LAPSED in shown
        assert "01/2024/NQ-HĐND: Bị bãi bỏ bởi 78/2024/NQ-HĐND" in " ".join(shown.split())


def test_a_badge_opens_only_published_sentences(public, street):
    closing = "“2. Điều 2 của Nghị quyết này có hiệu lực từ ngày 01/01/2095.”"
    start = "Điều 2. Nghị quyết này có hiệu lực từ ngày 01/9/2024."
    change(street, 77, f"Sửa đổi khoản 2 Điều 3 {CITED} như sau:\n{closing}\n{start}")
    for path in ("/resolutions", PAGE, "/search?q=bàn cờ 100.000"):
        assert f'href="{PAGE}?grounds=0' in public.guest().open(path).text
    shown = text_at(public.guest(), f"{PAGE}?grounds=0", "grounds")
    assert "có hiệu lực từ ngày 01/8/2024" in shown
    assert "Được sửa đổi bởi một văn bản khác" in shown
    assert "77/2024" not in shown
    assert closing not in shown
    publish(public, RESOLUTIONS, "77-2024-nq-hdnd-n2")
    assert closing in text_at(public.guest(), f"{PAGE}?grounds=0-2", "grounds")


def test_a_repeal_for_one_commune_is_the_same_everywhere(public, street):
    change(street, 77, f"Bãi bỏ {CITED}.")
    with street.change() as tx:
        for id in tx.connection.scalars(select(links.c.id).filter_by(kind="annuls")).all():
            tx.update(links, id, area="xã Vinh Phong")
    pages = (read(public.guest(), path) for path in (PAGE, "/resolutions"))
    for shown in (*searches(public, street, "bàn cờ 100.000"), *pages):
        assert re.search("Hết hiệu lực một phần ?[,·] chỉ trên địa bàn xã Vinh Phong", shown)


def test_a_search_for_an_absent_act_tells_of_its_repeal(public, street):
    change(street, 77, "Bãi bỏ Nghị quyết số 15/2023/NQ-HĐND.")
    publish(public, RESOLUTIONS, "77-2024-nq-hdnd-n2")
    for shown in searches(public, street, "15/2023 còn hiệu lực không"):
        assert re.search("77/2024/NQ-HĐND(, Điều 1)?: Còn hiệu lực", shown)
        assert "15/2023/NQ-HĐND: Bị bãi bỏ bởi 77/2024/NQ-HĐND" in shown
