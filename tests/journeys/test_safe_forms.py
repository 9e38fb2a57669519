"""What the kits do for a form whose own page and handler take no care."""

import json
import unicodedata
from concurrent.futures import ThreadPoolExecutor
from functools import partial

import pytest

from hub.auth.audit import ActingUser
from hub.meeting.base import SECOND
from hub.web.access import ANYBODY
from hub.web.typed_text import within
from office.kit.acts import repeats
from office.kit.changes import change
from office.kit.edit_conflicts import Clash, EditConflict, check_overwrite, choice_name
from office.kit.rendering import render, templates
from office.kit.rights.tables import post, unit
from office.kit.slice import Page
from office.routes import build_routes
from tests.hub.web.guests import forms_of
from tests.journeys.safe_forms_helpers import PATH, PICTURES
from tests.office.administration.delegation.conftest import house
from tests.portal.drafts.conftest import it
from tests.support.browsing import faults_on, pictured

__all__ = ["house", "it"]
COLLEAGUE = ActingUser("colleague", "127.0.0.1")
TEMPLATE = """{% extends "office/base.html" %}{% block title %}Ban{% endblock %}{% block main %}
<form method="post" action="{{ current_user.path }}">
<input type="hidden" name="token" value="{{ token }}">
<label>Tên<textarea name="name"></textarea></label><button>Lưu</button></form>{% endblock %}"""


@pytest.fixture
def saved(backoffice):
    """Serve a careless form that renames a committee, and return the names that it has saved."""
    names = []
    backoffice.committee()

    def show(request):
        return render(request, templates().from_string(TEMPLATE))

    def save(request):
        with change(request.site.office, request.acting_user, request.now) as tx:
            tx.update(unit, 1, name=within(request.form["name"], 20))
        names.append(request.form["name"])
        return request.redirect(PATH)

    backoffice.app.router.routes[:0] = build_routes([Page(PATH, ANYBODY, show, save)])
    return names


def sender(house):
    house.clerk.open(PATH)
    form, opened = forms_of(house.clerk.page)[PATH], house.now

    def send(name, id="1"):
        sending = json.dumps({"id": id, "opened": opened, "typed": ["name"], "page": PATH})
        return house.clerk.browser.post(PATH, data=form | {"name": name, "_sending": sending})

    return send


def colleague_saves(house, **values):
    house.now += 1
    with change(house.office, COLLEAGUE, house.now) as tx:
        tx.update(unit, 1, **values)


def test_sending_twice_acts_once(backoffice, saved):
    send = sender(backoffice)
    with ThreadPoolExecutor(3) as threads:
        assert [answer.headers["location"] for answer in threads.map(send, "AAA")] == [PATH] * 3
    send("B")
    send("A", id="another page")
    assert saved == ["A", "B", "A"]


def test_a_refusal_gives_the_text_back_and_accents_count_once(backoffice, saved):
    send = sender(backoffice)
    for _ in range(2):
        assert f"<blockquote>&lt;b&gt;{'ế' * 18}<" in send("<b>" + "ế" * 18).text
    send(unicodedata.normalize("NFD", "ế" * 18 + "\r\nệ"))
    assert saved == ["ế" * 18 + "\nệ"]


def test_only_a_change_to_the_same_column_is_a_conflict(backoffice, saved):
    send = sender(backoffice)
    colleague_saves(backoffice, name_order="z")
    assert [send(name).status_code for name in "AB"] == [303, 303]
    colleague_saves(backoffice, name="C")
    assert send("D").status_code == 409
    assert backoffice.rows(unit, "name") == [("C",)]


def test_an_account_conflicts_with_its_other_page_only(backoffice, saved):
    first = sender(backoffice)
    backoffice.now += 1
    second = sender(backoffice)
    backoffice.now += 1
    autosave = forms_of(backoffice.clerk.page)[PATH] | {"name": "draft"}
    backoffice.clerk.browser.post(PATH, data=autosave)
    backoffice.now += 1
    first("A")
    first("B", id="after going back")
    backoffice.now += 1
    assert second("C").status_code == 409
    sender(backoffice)("D")
    assert saved == ["draft", "A", "B", "D"]


def test_numbers_and_choices_clash_unless_they_match_by_chance(backoffice, saved):
    with pytest.raises(EditConflict) as raised:
        check_overwrite({"sum": "1.500"}, ["sum"], {"sum": 900}, {"sum": 1500})
    assert raised.value.clashes == [Clash("sum", "1.500", "900")]
    check_overwrite({"page": "2"}, ["position"], {"position": 1}, {"position": 2})
    colleague_saves(backoffice, name="Ban A")
    with backoffice.office.connect() as connection, pytest.raises(EditConflict) as raised:
        check_overwrite(
            {"unit": ""},
            ["unit"],
            {"unit": 1},
            {"unit": None},
            partial(choice_name, connection, post),
        )
    assert raised.value.clashes == [Clash(None, "", "Ban A")]


def test_a_form_whose_process_died_can_be_sent_again(backoffice, saved, monkeypatch):
    send = sender(backoffice)
    with monkeypatch.context() as patch:
        patch.setattr(repeats, "_finish", lambda *_: None)
        send("A")
    backoffice.now += repeats.WAIT_SECONDS * SECOND
    offered = forms_of(send("A").text)[PATH]
    assert saved == ["A"]
    send(offered["name"], id="the page with the offer")
    assert saved == ["A", "A"]


def test_a_lost_preview_links_to_its_import(backoffice):
    for path in ("/office/roster/import", "/office/guests/import"):
        assert f'href="{path}"' in backoffice.clerk.browser.get(f"{path}/7").text


@pytest.mark.parametrize("view", ["unanswered", "answered"])
def test_the_second_to_answer_a_comment_sees_both_answers(street, it, view):
    id, _ = it.approved("Một triệu là quá ít.", answer="Bản cũ." if view == "answered" else "")
    clerk, path = street.house.clerk, f"{it.office_path}?view={view}&page=1"
    answer = {"act": "answer", "verdict": "explained", "chosen": [str(id)]}
    form = forms_of(clerk.open(path).text)[path] | answer
    clerk.browser.post(path, data=form | {"text": "Đã nâng mức."})
    page = clerk.browser.post(path, data=form | {"text": "Giữ nguyên."}).text
    for shown in ("Một triệu là quá ít.", "Đã nâng mức.", "Giữ nguyên.", 'value="answer"'):
        assert shown in page
    assert it.row(id).answer_text == "Đã nâng mức."
    path = f"{it.office_path}?view=answered&page=1"
    clerk.browser.post(path, data=forms_of(page)[path] | answer | {"text": "Giữ nguyên."})
    assert it.row(id).answer_text == "Giữ nguyên."


@pytest.mark.slow
async def test_text_survives_the_network_the_sign_in_and_a_colleague(backoffice, saved, user):
    context = user.page.context
    await user.open(backoffice.clerk, PATH)
    await user.fill("Tên", "Ban của tôi")
    await context.set_offline(True)
    await user.press("Lưu")
    await user.sees("mất kết nối với máy chủ")
    await context.set_offline(False)
    await context.clear_cookies()
    await user.press("Lưu")
    await user.sees("cần đăng nhập lại")
    await pictured(user.page, PICTURES / "signed-out.png")

    del backoffice.clerk  # a new session, with another token
    cookies = backoffice.clerk.browser.cookies.items()
    await context.add_cookies(
        [{"name": k, "value": v, "url": backoffice.origin} for k, v in cookies]
    )
    colleague_saves(backoffice, name="Ban của bạn")
    await user.press("Lưu")
    await user.sees("Có người vừa sửa", "Ban của bạn")
    assert await user.field("Bản của tôi").input_value() == "Ban của tôi"
    assert await faults_on(user.page) == []
    await pictured(user.page, PICTURES / "conflict.png")
    await user.follow("Lưu")
    assert saved == ["Ban của tôi"]

    await user.fill("Tên", "Một cái tên dài quá hai mươi ký tự")
    await user.press("Lưu")
    await user.sees("chưa được gửi", "Một cái tên dài quá hai mươi ký tự")
    await pictured(user.page, PICTURES / "refused.png")


@pytest.mark.slow
async def test_a_citizens_long_comment_stays_whole(public, street, it, user):
    await user.open(public.guest(), "/drafts")
    await user.follow("Dự thảo Nghị quyết")
    await user.follow("Góp ý: Điều 1")
    await user.sees("Nhiều nhất 5.000 ký tự")
    await user.fill("Nội dung góp ý", "ý kiến" * 900)
    await user.press("Gửi góp ý này")
    await user.sees("Thừa 400 ký tự")
    assert await user.field("Nội dung góp ý").input_value() == "ý kiến" * 900
    await pictured(user.page, PICTURES / "too-long.png")
    await user.fill("Nội dung góp ý", unicodedata.normalize("NFD", "ý kiến" * 800))
    await user.sees("4800/5000")
    await user.page.context.set_offline(True)
    await user.press("Gửi góp ý này")
    await user.sees("Chưa gửi được")
    await user.page.context.set_offline(False)
    await user.follow("Gửi góp ý này")
    await user.sees("Đã nhận ý kiến góp ý")


@pytest.mark.slow
async def test_the_forms_script_loads_on_a_page_whose_form_has_gone(house, user):
    house.clerk.open("/office/papers/bill/1")
    house.clerk.fill_in("/office/papers/bill/1/submit", signer="QH02")
    await user.open(house.clerk, "/office/bills/1")
    assert await user.page.locator("form[data-checked]").count() == 0
    await user.page.evaluate("import(document.querySelector('[src*=\"/forms.js\"]').src)")
