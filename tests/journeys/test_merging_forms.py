"""Two clerks edit the same thing in a meeting's journal, or the same tick boxes."""

import pytest

from hub.web.access import ANYBODY
from office.kit.rendering import render, templates
from office.kit.slice import Page
from office.routes import build_routes
from tests.journeys.safe_forms_helpers import PATH, PICTURES
from tests.office.secretariat import ONE
from tests.support.browsing import faults_on, pictured

pytestmark = pytest.mark.slow
TOLD = "có người vừa sửa"
TICKS = """{% extends "office/base.html" %}{% block title %}Ban{% endblock %}{% block main %}
<form method="post" action="{{ current_user.path }}">
<input type="hidden" name="token" value="{{ token }}">
{% for name, type in [("An", "checkbox"), ("Bình", "checkbox"), ("Chi", "checkbox"),
                      ("Sáng", "radio"), ("Trưa", "radio"), ("Tối", "radio")] %}
<label><input type="{{ type }}" name="{{ type }}" value="{{ name }}"
{{ "checked" if name in ticked }}>{{ name }}</label>{% endfor %}
<button>Lưu</button></form>{% endblock %}"""


async def test_a_careless_form_keeps_both_peoples_ticks(backoffice, user):
    ticked = ["An", "Sáng"]

    def show(request):
        return render(request, templates().from_string(TICKS), ticked=ticked)

    def save(request):
        ticked[:] = request.form_lists.get("checkbox", []) + request.form_lists["radio"]
        return request.redirect(PATH)

    backoffice.app.router.routes[:0] = build_routes([Page(PATH, ANYBODY, show, save)])
    await user.open(backoffice.clerk, PATH)
    await user.tick("Chi")
    await user.tick("Tối")
    ticked[:] = ["Bình", "Trưa"]
    await user.press("Lưu")
    await user.sees(TOLD, "An: đã bỏ chọn", "Bình: đã chọn", "Trưa: đã chọn")
    assert ticked == ["Bình", "Trưa"]
    await user.follow("Lưu")
    assert ticked == ["Bình", "Chi", "Tối"]


async def test_the_second_to_edit_the_journal_is_told_and_loses_nothing(office, user):
    clerk, colleague = office.opens().visitor("C1"), office.visitor("C2")
    item = office.meeting().agenda[0]

    def colleague_saves(page, action="", **values):
        colleague.open(page)
        assert colleague.fill_in(action or page, **values).status_code == 303

    await user.open(clerk, page := f"{ONE}/details?item={item}")
    await user.page.fill("#title", "Tên của tôi")
    await user.page.fill("#minutes", "45")
    colleague_saves(page, f"{ONE}/details", title="Tên của bạn", presenter="Ông Ba", minutes="20")
    await user.press("Lưu")
    await user.sees(TOLD, "Tên của bạn", "Ông Ba", within="#not-sent-note")
    assert await faults_on(user.page) == []
    await pictured(user.page, PICTURES / "merged-item.png")
    await user.press("Dùng bản vừa được lưu")  # the last one, for the minutes
    await user.follow("Lưu")
    saved = office.meeting().items[item]
    assert (saved.title, saved.presenter, saved.minutes) == ("Tên của tôi", "Ông Ba", 20)

    await user.open(clerk, page := f"{ONE}/people/A5")
    await user.page.fill("#title", "Trưởng ban")
    colleague_saves(page, role=["delegate", "room_operator"])
    await user.press("Lưu")
    await user.sees(TOLD, "đã chọn", within="#not-sent-note")
    await pictured(user.page, PICTURES / "merged-person.png")
    await user.follow("Lưu")
    person = office.meeting().people["A5"]
    assert (person.title, set(person.roles)) == ("Trưởng ban", {"delegate", "room_operator"})

    await user.open(clerk, page := f"{ONE}/settings")
    await user.page.locator("summary", has_text="Chất vấn").last.click()
    await user.page.fill("#round_most", "6")
    colleague_saves(page, f"{page}/change", round_most="7", speak_only_present="on")
    await user.press("Lưu")
    await user.sees(TOLD, ": 7", within="#not-sent-note")
    await pictured(user.page, PICTURES / "merged-settings.png")
    await user.follow("Lưu")
    settings = office.meeting().settings
    assert (settings.round_most, settings.speak_only_present) == (6, True)
