"""A newcomer who has a leaver's name, in the next term's list and typed by hand."""

from datetime import date

import pytest
from lxml import html
from msgspec.structs import replace

from hub.meeting.people import Person
from hub.meeting.state.meeting import Meeting
from office.session.matching.rules import match_people
from office.session.membership.queries import known_people
from tests.hub.meeting.sentences import plan
from tests.office.roster.lists import ROSTER, import_list, preview, serving, submit

pytestmark = pytest.mark.slow


def listed(chair, namesake):
    return (
        "STT;Họ và tên;Ngày sinh;Tổ đại biểu\n"
        f"1;Tôn Thất Khiêm;{chair};1\n2;Trần Thị Bình;{namesake};1\n"
    )


def two_terms(clerk, first):
    assert submit(clerk, f"{ROSTER}/terms/new", name="I", years="2021-2026", first_day="01/07/2021")
    import_list(clerk, first, "2021-07-01")
    assert submit(
        clerk, f"{ROSTER}/terms/new", name="II", years="2026-2031", first_day="01/01/2026"
    )


def chosen(clerk):
    return html.fromstring(clerk.page).xpath("//input[starts-with(@name, 'who-')][@checked]/@value")


@pytest.mark.parametrize("day", ["01/02/", ""])
def test_another_date_or_year_of_birth_proposes_a_new_person(backoffice, day):
    clerk = backoffice.clerk
    two_terms(clerk, listed(f"{day}1970", f"{day}1963"))
    second = listed(f"{day}1970", f"{day}1994")
    path = preview(clerk, second, "2026-01-01")
    assert chosen(clerk) == [""]
    cells = html.fromstring(clerk.page).xpath("//table[@class='compared']//td/text()")
    assert {f"{day}1963", f"{day}1994"} <= set(cells)
    clerk.follow(clerk.fill_in(path))
    now = serving(backoffice.office, "2026-01-01")
    assert "DB001" in now
    assert "DB002" not in now
    preview(clerk, second, "2026-01-01")
    assert "who-" not in clerk.page
    assert "0 mới, 0 thay đổi, 0 không còn" in clerk.page


def test_an_equal_name_alone_is_not_saved_until_it_is_answered(backoffice):
    clerk = backoffice.clerk
    two_terms(clerk, listed("1970", "1963"))
    path = preview(clerk, listed("1970", ""), "2026-01-01")
    assert chosen(clerk) == []
    assert "0 mới, 0 thay đổi, 0 không còn" in clerk.page  # the chair is re-elected, and not new
    assert clerk.fill_in(path).status_code == 400
    assert not serving(backoffice.office, "2026-01-01")
    clerk.follow(clerk.fill_in(path, **{"who-DB002": "DB002"}))
    clerk.follow(clerk.fill_in(path))
    assert list(serving(backoffice.office, "2026-01-01")) == ["DB001", "DB002"]


def test_a_typed_namesake_is_shown_with_the_stored_date_of_birth(backoffice):
    clerk = backoffice.clerk
    two_terms(clerk, listed("1970", "1963"))
    assert not submit(clerk, f"{ROSTER}/2/edit", born="01/02/1994")
    assert submit(clerk, f"{ROSTER}/2/edit", title="Bác sĩ")
    assert serving(backoffice.office, "2025-12-31")["DB002"].born == "1963"
    for born, proposed in (("", []), ("01/02/1994", ["+"])):
        assert not submit(clerk, f"{ROSTER}/new", name="Trần Thị Bình", born=born, day="01/01/2026")
        assert "Trần Thị Bình (DB002) · 1963" in clerk.page
        options = html.fromstring(clerk.page).xpath("//select[@name='person']/*[@selected]/@value")
        assert options == proposed
    clerk.follow(clerk.fill_in(f"{ROSTER}/new"))
    assert "DB002" not in serving(backoffice.office, "2026-01-01")


@pytest.mark.parametrize(
    ("term", "is_asked"), [("", True), ("cuối năm", True), ("I", True), ("II", False)]
)
def test_only_a_session_that_names_the_new_term_says_who_serves_in_it(backoffice, term, is_asked):
    two_terms(backoffice.clerk, listed("1970", ""))
    known = Person(id="DB002", name="Trần Thị Bình", mandate=True)
    session = Meeting(session=replace(plan().session, term=term), people={known.id: known})
    row = replace(known, id="T1", born="1994-02-01")
    new_list = plan(session=replace(plan().session, term="II"), people=(row,))
    with backoffice.office.connect() as connection:
        people = known_people(connection, {}, new_list, date(2026, 1, 1), [session])
    assert bool(match_people(new_list, people, {}).open) is is_asked
