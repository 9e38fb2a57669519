"""Imported acts on the portal: who makes them public, and what a citizen's question finds."""

from datetime import date
from urllib.parse import urlencode

import pytest
from lxml import html
from msgspec import to_builtins
from sqlalchemy import select

from nghitruong.demo.office.library import set_look_and_add_library
from nghitruong.demo.office.resolution_life import add_demo_lives
from office.decisions.library.review import confirm_relations, remove_act
from office.decisions.record.life.tables import entered, links
from office.kit.jobs.worker import Worker
from office.public.publishing import editions
from office.public.publishing.resolutions.bulk import LIST, PUBLISH_ACTS, WITHDRAW_ACTS
from office.public.publishing.resolutions.drafts import drafts
from office.public.publishing.resolutions.shapes import RESOLUTIONS
from tests.office.decisions.library.act_import.samples import choose
from tests.office.public.publishing.plants.library import import_act
from tests.portal.finder.helpers import hits
from tests.portal.outcomes import publish, read

pytestmark = pytest.mark.slow

GIFTS = (
    "Điều 1. Đối tượng\nNgười cao tuổi.\nĐiều 2. Quà mừng thọ\nTròn 80 tuổi được tặng 600.000 đồng."
)
QUESTION = "bà tôi 80 tuổi thì được quà mừng thọ bao nhiêu?"
KEY = "01-2024-nq-hdnd-n1"
PAGE = f"/resolutions/{KEY}"


def press(street, action, query=""):
    clerk = street.house.clerk
    page = html.fromstring(clerk.open(LIST + query).text)
    [form] = page.xpath("//form[.//button[@name='acts']]")
    clerk.follow(clerk.fill_in(form.action, acts=action, seen=form.fields["seen"]))


def run_jobs(street):
    Worker(
        street.house.office, street.house.doors.settings, [PUBLISH_ACTS, WITHDRAW_ACTS]
    ).run_due()


@pytest.fixture
def gifts(street):
    with street.change() as tx:
        import_act(tx, 1, "Về người cao tuổi", GIFTS)


@pytest.mark.both_databases
def test_a_question_finds_the_article_from_publication_to_removal(public, street, gifts):
    guest = public.guest()
    assert hits(guest, q=QUESTION) == []
    publish(public, RESOLUTIONS, KEY)
    for question in (QUESTION, "80 tuoi duoc mung tho bao nhieu", '"600.000 đồng"', "mừng thọ"):
        assert hits(guest, q=question)[0] == f"{PAGE}#s2"
        assert "Điều 2" in guest.page
        assert "gần nhất" not in guest.page
    assert html.fromstring(guest.open(PAGE).text).xpath("//*[@id='s2']/../h2/@id") == ["article-2"]
    assert "600.000" in read(guest, f"/resolutions?{urlencode({'q': QUESTION})}")
    assert len(guest.open(f"/data{PAGE}.json").json()["articles"]) == 2
    assert hits(guest, q="01/2024/NQ-HĐND") == [PAGE]
    assert hits(guest, q="tàu vũ trụ bay lên sao Hỏa thế nào") == []
    assert "gần nhất" in read(guest, "/search?q=nguoi cao tuoi di xe buyt co mat ve khong")
    assert "<entry>" not in guest.open("/feeds/search/cao_tuoi_xe_buyt.atom").text
    with street.change() as tx:
        remove_act(tx, 1)
    assert hits(guest, q=QUESTION) == hits(guest, q="cao tuổi") == []
    read(guest, PAGE, 404)


def test_the_portal_follows_a_corrected_text_unless_it_adds_personal_data(public, street, gifts):
    guest, clerk = public.guest(), street.house.clerk
    publish(public, RESOLUTIONS, KEY)
    with street.change() as tx:
        import_act(tx, 1, "Về người cao tuổi", GIFTS.replace("600.000", "800.000"))
        import_act(tx, 1, "Về người cao tuổi", f"{GIFTS}\nSố điện thoại của bà Lan: 0912345678.")
    assert "600.000" in read(guest, PAGE)
    choose(clerk, 1, "take")
    assert "800.000" in read(guest, PAGE)
    assert hits(guest, q='"800.000 đồng"')[0] == f"{PAGE}#s2"
    choose(clerk, 2, "take")
    assert "0912345678" not in read(guest, PAGE)
    choose(clerk, 1, "take")
    assert "600.000" in read(guest, PAGE)


def test_an_unpublished_act_changes_the_status_but_is_not_named(public, street, gifts):
    guest = public.guest()
    with street.change() as tx:
        import_act(tx, 77, "Về bãi bỏ", "Điều 1. Bãi bỏ Điều 2 của Nghị quyết số 01/2024/NQ-HĐND.")
    publish(public, RESOLUTIONS, KEY)
    assert "một phần" not in read(guest, PAGE)
    with street.change() as tx:
        confirm_relations(tx, tx.connection.scalars(select(links.c.id)).all())
    publish(public, RESOLUTIONS, KEY)
    assert "Hết hiệu lực một phần" in read(guest, PAGE)
    assert "một văn bản chưa đăng" in guest.page
    assert "bãi bỏ" in read(guest, "/search?q=mung+tho").lower()
    for path in (PAGE, f"{PAGE}?version=2", f"/data{PAGE}.json", "/data/resolutions.json"):
        assert "77/2024" not in read(guest, path)
    publish(public, RESOLUTIONS, "77-2024-nq-hdnd-n2")
    assert "77/2024" in read(guest, PAGE)


@pytest.mark.both_databases
def test_one_action_publishes_checked_acts_without_personal_data(public, street, gifts):
    guest, clerk = public.guest(), street.house.clerk
    with street.change() as tx:
        import_act(tx, 2, "Về trợ cấp", "Điều 1. Trợ cấp cho bà Lê Thị Hoa, gọi 0912345678.")
        import_act(tx, 3, "Về chợ", "Điều 1. Xây chợ.", checked=False)
        import_act(tx, 4, "Về cầu", "Điều 1. Xây cầu.")
    press(street, "publish")
    with street.change() as tx:
        tx.update(entered, 4, title="Về cầu treo")
    run_jobs(street)
    assert "Đã đăng 1 văn bản. Giữ lại 2" in read(clerk, LIST)
    assert "1 văn bản trong 1" in read(guest, "/resolutions")

    page = f"/office/publishing/editions/{RESOLUTIONS}/02-2024-nq-hdnd-n2"
    seen, token = map(
        html.fromstring(clerk.open(page).text).xpath, (_value("seen"), _value("confirmed"))
    )
    clerk.fill_in(page, seen=seen)
    assert hits(guest, q="trợ cấp") == []
    clerk.fill_in(page, seen=seen, confirmed=token)
    assert hits(guest, q="trợ cấp")

    for action, query, status in (
        ("withdraw", "", 404),
        ("publish", "", 404),
        ("publish", "&state=withdrawn", 200),
    ):
        press(street, action, query)
        run_jobs(street)
        read(guest, PAGE, status)


def _value(name):
    return f"string(//input[@name='{name}']/@value)"


def test_the_job_does_not_undo_a_later_withdrawal(public, street, gifts):
    press(street, "publish")
    publish(public, RESOLUTIONS, KEY)
    with street.change() as tx:
        editions.withdraw(tx, RESOLUTIONS, KEY)
    run_jobs(street)
    read(public.guest(), PAGE, 404)


def test_a_typed_wording_hides_the_imported_one(public, street, gifts):
    guest, clerk, form = public.guest(), street.house.clerk, f"/office/publishing/wordings/{KEY}"
    publish(public, RESOLUTIONS, KEY)
    clerk.open(form)
    clerk.follow(clerk.fill_in(form, text=GIFTS.replace("600.000", "…")))
    publish(public, RESOLUTIONS, KEY)
    assert hits(guest, q=QUESTION)[0] == f"{PAGE}#art_2"
    assert hits(guest, q="600.000") == []
    assert "600.000" not in read(guest, PAGE) + read(guest, f"{PAGE}?version=1")


def test_editions_of_typed_resolutions_gain_no_field(street):
    with street.change() as tx:
        tx.insert(entered, title="Phí", notation="05/2020/NQ-HĐND", day=date(2020, 7, 1))
        [draft] = drafts(tx.connection, date(2025, 1, 1))
    assert list(to_builtins(draft))[-1] == "published_at"


def test_the_demo_has_acts_of_each_status(public, street):
    add_demo_lives(street.house.site)
    set_look_and_add_library(street.house.site)
    press(street, "publish")
    run_jobs(street)
    assert "150.000.000" in read(public.guest(), "/resolutions/06-2022-nq-hdnd")
    counts = {"in_force": 8, "amended": 4, "uncertain": 2, "suspended": 1, "period_ended": 1}
    counts["ended"] = 2
    for force, count in counts.items():
        assert f"{count} văn bản trong 18" in read(public.guest(), f"/resolutions?force={force}")


def test_the_edit_form_warns_that_a_new_number_takes_the_act_off(public, street, gifts):
    clerk, form = street.house.clerk, "/office/resolution-life/n1/edit"
    assert "Nếu đổi số" not in read(clerk, form)
    publish(public, RESOLUTIONS, KEY)
    assert "Nếu đổi số" in read(clerk, form)


def test_a_question_that_is_too_long_says_so(public, gifts):
    publish(public, RESOLUTIONS, KEY)
    guest = public.guest()
    for path in ("/search", "/resolutions"):
        assert "Câu hỏi quá dài" in guest.open(f"{path}?q={'abc+' * 200}").text
        assert "Câu hỏi quá dài" not in guest.open(f"{path}?q=abc").text
