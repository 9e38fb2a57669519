"""The search finds what is public, from its hour until it is withdrawn."""

from datetime import date

import pytest
from lxml import html

from hub.meeting.base import SECOND
from office.public.publishing import editions
from office.public.publishing.sessions.public import SESSIONS
from portal.council.entry import Entry
from portal.finder.index import _in_term, _terms_begun
from portal.resolutions.search import other_numbers
from tests.office.public.publishing.published import published
from tests.portal.finder.helpers import hits


@pytest.mark.both_databases
def test_the_search_follows_what_is_public(public, backoffice) -> None:
    citizen = public.guest()
    published(backoffice, shows_at=backoffice.now + 60 * SECOND)
    assert hits(citizen, q="nuoc sach") == []
    backoffice.now += 60 * SECOND
    found = hits(citizen, q=" NUOC  sach ")
    assert "<mark>nước sạch</mark>" in citizen.page
    [exact, filters, feed] = html.fromstring(citizen.page).xpath("//main//p/a/@href")
    assert citizen.page.index('class="rs"') < citizen.page.index(f'id="{filters[1:]}"')
    assert exact == "/search?q=%22NUOC%20sach%22"
    assert citizen.open(feed).text.count("<entry>") == len(found)
    assert all(f'{it}"' in citizen.page for it in (feed, "/search?q=nuoc%20sach"))
    assert {citizen.open(it).status_code for it in found} == {200}
    assert set() < set(hits(citizen, q="nước sạch", kind="speech")) < set(found)
    assert hits(citizen, q="nuoc sach", page=99) == found
    assert hits(citizen, q='"sach nuoc"') == hits(citizen, q="nuoc", year="1999") == []
    assert hits(citizen, q="<script>\0", kind="<script>") == []
    assert "<script>" not in citizen.page
    with public.street.change() as tx:
        editions.withdraw(tx, SESSIONS, "1")
    assert hits(citizen, q="nuoc sach") == []
    assert "<entry>" not in citizen.open(feed).raise_for_status().text


def test_a_term_begins_before_its_first_public_session() -> None:
    session = Entry("session", "", "", day=date(2026, 12, 8), term="XIX (2026-2031)")
    raised = [Entry("petition", "", "", day=date(year, 11, 3)) for year in (2025, 2026)]
    begun = _terms_begun([*raised, session])
    assert [_in_term(it, begun).term for it in raised] == ["earlier", session.term]


@pytest.mark.both_databases
def test_a_code_leads_to_the_look_up(public) -> None:
    answer = public.guest().browser.get("/search?q=7003614", follow_redirects=False)
    assert answer.headers["location"] == "/look-up?code=7003614"


def test_english_words_are_found_in_either_number() -> None:
    found = other_numbers("Doctors, policies, taxes, levy, road")
    assert list(found) == ["doctor", "policy", "tax", "levies", "roads"]
