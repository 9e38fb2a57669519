"""Respondents, titles and presidium seats follow the roster's posts."""

from datetime import date

import pytest
from msgspec.structs import replace

from hub.meeting.people import Person, Role
from hub.meeting.questioning.office_holders import ListOfficeHolder
from hub.meeting.questioning.question_groups import ProposeGroup
from hub.meeting.sitting.plan_checks import refuse_wrong_plan
from hub.meeting.sitting.session import Plan
from hub.meeting.state.meeting import Session
from hub.meeting.state.question_state import IssueGroup, OfficeHolder
from office.council.roster.operations import get_or_create_unit
from office.council.roster.rules import Delegate, Officer, Roster, Term, with_role
from office.council.roster.titles import shown_title
from office.kit.changes import change
from office.kit.rights.tables import post
from office.planning.next_session.rules import with_signers
from office.sessions.session.importing.by_hand import for_later_session
from office.sessions.session.membership.plans import with_roster
from tests.hub.auth.hall import THE_HUB
from tests.hub.meeting.sentences import CLERK, plan
from tests.office.council.roster.lists import ROSTER, submit
from tests.office.sessions.session.membership.helpers import by_hand
from tests.support.pace import PATIENCE
from tests.support.servers import wait_until

DAY, LONG_AGO, EVE = date(2026, 7, 1), date(2021, 7, 1), date(2026, 6, 30)
EXECUTIVE = "Chủ tịch UBND xã Tân Phú"
EMPTY = Plan(session=Session(name="Kỳ họp"), sittings=(), items=(), people=())


def officer(person, title="Chủ tịch", since=LONG_AGO, ended=None, body="UBND xã Tân Phú"):
    kind = "department" if body.startswith("Phòng") else "peoples_committee"
    return Officer(
        person=person, kind=kind, body=body, title=title, rank="head", since=since, ended=ended
    )


def roster(people="ABCD", officers=(), titles=None, **roles):
    listed = (Delegate(person=id, name=id, title=(titles or {}).get(id, "")) for id in people)
    delegates = tuple(with_role(it, roles.get(it.person, "delegate"), {}) for it in listed)
    names = {id: id for id in (*people, "X", "Y")}
    return Roster(Term(1, "II", "", LONG_AGO), DAY, delegates, frozenset(), tuple(officers), names)


def asking(person, office="Chủ tịch", body="Ủy ban nhân dân xã"):
    holder = OfficeHolder(person=person, office=office, body=body)
    group = IssueGroup(id="n1", title="Đất đai", respondents=(person,))
    return replace(with_roster(EMPTY, roster()), office_holders=(holder,), issue_groups=(group,))


def respondents(planned):
    refuse_wrong_plan(planned)
    return {holder.person: holder.office for holder in planned.office_holders}


def seats(planned):
    refuse_wrong_plan(planned)
    return {person.id: person.seat for person in planned.people}


@pytest.mark.parametrize(
    ("office", "body"),
    [
        ("Chủ tịch", "Ủy ban nhân dân xã"),
        (EXECUTIVE, "UBND xã Tân Phú"),
        ("chu tich UBND", "UBND"),
        ("Quyền Chủ tịch", "Uỷ ban nhân dân xã Tân Phú"),
    ],
)
@pytest.mark.parametrize("people", ["ABCD", "BCD"])
def test_the_successor_answers_whether_or_not_the_former_holder_stays(office, body, people):
    after = with_roster(asking("A", office, body), roster(people, [officer("B")]))
    assert list(respondents(after)) == ["B"]
    assert after.issue_groups[0].respondents == ("B",)


def test_a_successor_who_is_no_delegate_is_invited_until_the_post_passes_on():
    first = with_roster(asking("A"), roster(officers=[officer("X")]))
    guest = Person(id="X", name="X", roles=(Role.INVITEE,), title=EXECUTIVE)
    assert (first.people[-1], list(respondents(first))) == (guest, ["X"])
    later = roster(officers=[officer("X", ended=EVE), officer("Y", since=DAY)])
    assert [it.id for it in with_roster(first, later).people] == [*"ABCD", "Y"]
    stored = with_roster(first, later, keep_duties=True)
    assert [(it.id, it.title) for it in stored.people[-2:]] == [("X", ""), ("Y", EXECUTIVE)]


def test_a_deputy_is_followed_only_by_one_who_came_afterwards():
    vice = "Phó Chủ tịch"
    before, posts = replace(asking("A", vice), issue_groups=()), [officer("B", vice)]
    assert respondents(with_roster(before, roster(officers=posts))) == {"A": vice}
    posts.append(officer("A", vice, ended=EVE))
    assert respondents(with_roster(before, roster(officers=posts))) == {}
    posts.append(officer("C", vice, since=DAY))
    assert respondents(with_roster(before, roster(officers=posts))) == {"C": vice}


def test_somebody_who_has_a_question_stays_as_the_former_holder():
    now = roster(officers=[officer("B")])
    after = with_roster(asking("A"), now, keep_duties=True, questioned={"A"})
    assert respondents(after) == {"A": "Nguyên Chủ tịch", "B": "Chủ tịch"}
    assert with_roster(after, now, keep_duties=True, questioned={"A"}) == after
    assert respondents(with_roster(after, now)) == {"B": "Chủ tịch"}


def test_a_vacancy_is_filled_later_but_nobody_returns_who_was_taken_off():
    before = replace(asking("A"), issue_groups=())
    vacant = with_roster(before, roster(officers=[officer("A", ended=EVE)]))
    assert respondents(vacant) == {}
    now = roster(officers=[officer("A", ended=EVE), officer("B", since=DAY)])
    filled = with_roster(vacant, now, earlier=before.office_holders)
    assert list(respondents(filled)) == ["B"]
    earlier = (*before.office_holders, *filled.office_holders)
    assert respondents(with_roster(vacant, now, earlier=earlier)) == {}


def test_without_the_post_titles_decide_and_without_those_nothing_changes():
    other = [officer("C", "Trưởng phòng", body="Phòng Kinh tế")]
    assert list(respondents(with_roster(asking("A"), roster(officers=other)))) == ["A"]
    titled = roster(titles={"B": f"Phó Bí thư, {EXECUTIVE}"})
    assert list(respondents(with_roster(asking("A"), titled))) == ["B"]


@pytest.mark.parametrize(
    ("person", "role", "typed", "shown"),
    [
        ("B", "delegate", "Trưởng Ban Xây dựng Đảng", f"{EXECUTIVE}, Trưởng Ban Xây dựng Đảng"),
        ("B", "delegate", "Đại biểu", EXECUTIVE),
        ("B", "delegate", "Phó Bí thư - Chủ tịch UBND xã", "Phó Bí thư - Chủ tịch UBND xã"),
        ("A", "delegate", "Phó Bí thư - Chủ tịch UBND xã", "Phó Bí thư"),
        ("A", "delegate", "Nguyên Chủ tịch UBND xã", "Nguyên Chủ tịch UBND xã"),
        ("C", "delegate", "Chủ tịch UBND xã Tân Lộc", "Chủ tịch UBND xã Tân Lộc"),
        ("C", "chair", "Bí thư Đảng ủy xã", "Chủ tịch HĐND, Bí thư Đảng ủy xã"),
        ("C", "chair", "Bí thư, Chủ tịch HĐND xã", "Bí thư, Chủ tịch HĐND xã"),
    ],
)
def test_a_title_gains_and_loses_posts(person, role, typed, shown):
    delegate = with_role(Delegate(person=person, name=person, title=typed), role, {})
    assert shown_title(delegate, [officer("A", ended=EVE), officer("B", since=DAY)]) == shown


def test_the_presidiums_seats_pass_to_the_new_presidium_and_everybody_has_a_seat():
    old = with_roster(EMPTY, roster(A="chair"))
    first = with_roster(for_later_session(old, by_roster=True), roster("BCDEF"))
    assert None not in seats(first).values()
    assert "CT1" not in seats(first).values()
    first = with_signers(first, Person(id="A", name="A"), "")
    assert seats(first)["A"] == "CT1"
    elected = roster("BCDEF", E="chair", B="vice_chair")
    july = seats(with_roster(for_later_session(first, by_roster=True), elected))
    assert july == {"B": "CT2", "C": "A02", "D": "A03", "E": "CT1", "F": "A05"}


def test_an_uploaded_plan_gains_no_seat_and_a_stored_session_keeps_the_clerks_choices():
    old = with_roster(EMPTY, roster(A="chair", B="vice_chair"))
    old = replace(old, seats=replace(old.seats, width=900))
    now = roster("ABCDE", B="chair", C="vice_chair", D="vice_chair")
    after = with_roster(old, now, keep_duties=True)
    assert after.seats == old.seats
    assert seats(after) == {"A": "A01", "B": "CT1", "C": "CT2", "D": "A02", "E": None}
    swapped = {"B": "A02", "D": "CT1"}
    people = tuple(replace(it, seat=swapped.get(it.id, it.seat)) for it in after.people)
    chosen = replace(after, people=people)
    assert seats(with_roster(chosen, now, keep_duties=True)) == seats(chosen)


@pytest.mark.slow
def test_a_stored_session_follows_a_post_through_a_vacancy(office):
    sittings = tuple(replace(one, starts="", ends="") for one in plan().sittings)
    listed = (
        ListOfficeHolder(person="A7", office="Chủ tịch", body="UBND tỉnh"),
        ListOfficeHolder(person="A8", office="Giám đốc", body="Sở Y tế"),
        ProposeGroup(title="Bệnh viện", respondents=("A8",)),
    )
    clerk = office.opens(plan(sittings=sittings), *((CLERK, it) for it in listed)).visitor(CLERK)
    assert submit(clerk, f"{ROSTER}/proposal")

    def appoint(person, kind, body, title, **days):
        with office.tables() as engine, change(engine, THE_HUB, 0) as tx:
            unit = get_or_create_unit(tx, kind, body, LONG_AGO)
            tx.insert(post, unit=unit, person=person, rank="head", title=title, **days)

    def holders(number=1):
        return set(office.meeting(number).questioning.office_holders)

    executive = "peoples_committee", "UBND tỉnh", "Chủ tịch"
    appoint("A7", *executive, first_day=LONG_AGO, last_day=LONG_AGO)
    wait_until(lambda: holders() == {"A8"}, PATIENCE)
    appoint("A9", *executive, first_day=LONG_AGO)
    appoint("A10", "department", "Sở Y tế", "Giám đốc", first_day=LONG_AGO)
    wait_until(lambda: holders() == {"A9", "A10"}, PATIENCE)
    meeting = office.meeting()
    assert [group.respondents for group in meeting.questioning.groups.values()] == [("A10",)]
    assert meeting.people["A9"].title.startswith("Chủ tịch UBND tỉnh")
    page = "/office/sessions/1/questioning"
    clerk.open(page)
    clerk.fill_in(f"{page}/act/holder", person="A7", office="Chủ tịch", body="UBND tỉnh")
    assert "follows the roster" in clerk.page
    clerk.follow(by_hand(clerk, "09/07/2077"))
    assert holders(2) == {"A9", "A10"}
