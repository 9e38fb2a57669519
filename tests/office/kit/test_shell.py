"""The frame of the office's pages and its components, as markup."""

import re
from functools import partial

import pytest

from hub.auth.service import Door
from hub.catalogue import text
from hub.meeting.agenda.agenda import StartItem
from hub.meeting.sitting.session import OpenSitting
from office.kit.rendering import templates
from office.kit.shell import describe_sitting
from tests.hub.auth.hall import ADMIN, CLERK
from tests.hub.meeting.sentences import CHAIR, Sitting85
from tests.hub.web.conftest import house
from tests.hub.web.guests import House, where

__all__ = ["house"]


def render(source: str) -> str:
    page = '{% import "office/parts.html" as parts with context %}' + source
    return templates().from_string(page).render(t=partial(text, "vi"))


@pytest.mark.parametrize(("closed", "said"), [(False, "Đang họp: mục 2"), (True, "Đang họp")])
def test_the_item_under_way_is_named_unless_the_sitting_is_closed(closed: bool, said: str) -> None:
    hall = Sitting85()
    assert describe_sitting(hall.meeting, "vi") == ""
    hall.given((CHAIR, OpenSitting(sitting="B1", closed=closed)), (CHAIR, StartItem(item="2")))
    assert describe_sitting(hall.meeting, "vi") == said


def test_the_shell_marks_this_page_and_links_only_to_what_opens(house: House) -> None:
    clerk = house.signed_in(CLERK, Door.DESK)
    page = clerk.open("/office/devices").text
    assert set(re.findall(r'href="([^"]+)"[^>]* aria-current="page"', page)) == {"/office/devices"}
    links = set(re.findall(r'<a [^>]*href="(/[^"]*)"', page))
    assert {"/desk", "/office/roster"} <= links
    assert [link for link in links if clerk.open(link).status_code != 200] == []


@pytest.mark.slow
def test_the_account_menu_changes_language_in_place_and_signs_out(house: House) -> None:
    admin, address = house.signed_in(ADMIN, Door.DESK), "/office/audit?q=H%C3%A0&x=1"
    admin.open(address)
    assert where(admin.send("/preferences", language="en")) == address
    assert "Skip to content" in admin.open(address).text
    admin.send("/sign-out?door=desk")
    assert admin.open(address).status_code == 303


@pytest.mark.parametrize(("kind", "strip"), [("gold", "next"), ("", "next none")])
def test_the_gold_line_comes_with_a_gold_key_and_text_stays_text(kind: str, strip: str) -> None:
    key = f"parts.key('<i>', kind='{kind}', value='<i>')"
    page = render("{% call parts.next_step('<i>', '<i>') %}{{ " + key + " }}{% endcall %}")
    assert f'class="{strip}"' in page
    assert page.count("&lt;i&gt;") == 4


def test_a_comb_becomes_a_bar_above_120_teeth() -> None:
    assert render("{{ parts.comb(100, 15, 5) }}").count("<i") == 120
    assert 'value="100" max="121"' in render("{{ parts.comb(100, 16, 5) }}")
