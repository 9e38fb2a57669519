"""A level's rules give way to a meeting, come back by themselves, and lock no council out."""

import re

import pytest
from msgspec.structs import replace

from hub.app.operations import create_session, enrol
from hub.auth import accounts, pairing
from hub.auth.audit import AuditAction
from hub.auth.service import Door
from hub.catalogue import text
from hub.clock import localtime
from hub.meeting.base import HUB_ACTOR, SECOND, CommandContext
from hub.meeting.people import Person, Role
from hub.meeting.sitting.membership import AddPerson
from hub.meeting.sitting.session import OpenSitting, PlanSession
from hub.web.guard import PASSWORD_PATH
from office.administration.admin.health.installation import Installation
from office.administration.admin.health.measures import assess_level
from tests.hub.auth.hall import ADMIN, CLERK, THE_HUB
from tests.hub.meeting import sentences
from tests.hub.web.guests import where
from tests.office.administration.admin.health.measures_helpers import SOUND, backoffice
from tests.office.administration.admin.health.stored_sessions import (
    configure,
    measures,
    serve_journals,
)
from tests.office.administration.admin.security_level_helpers import is_signed_in, sign_in

__all__ = ["backoffice"]
HOUR, DAY = 3600, 86_400
RULES = ("password_strength", "password_age", "lockout", "idle", "dormancy")


@pytest.fixture
def house(backoffice, monkeypatch):
    serve_journals(backoffice, monkeypatch)
    for person in (CLERK, ADMIN):
        backoffice.staff(person)
    configure(backoffice, security_level="3", lockout_tries=1)
    return backoffice


def plan_session(house, days_ahead=0, *commands):
    """Store a session of one morning. Each command is an actor, seconds from now, and itself."""
    day = localtime(house.now + days_ahead * DAY * SECOND).date()
    morning = replace(sentences.plan().sittings[0], starts=f"{day}T08:00", ends=f"{day}T11:30")
    items = tuple(replace(item, sitting=morning.id) for item in sentences.items())
    plan = sentences.plan(sittings=(morning,), items=items)

    def script(send):
        send(CommandContext(HUB_ACTOR, house.now), PlanSession(plan=plan))
        for actor, seconds, command in commands:
            standing = frozenset({Role.ADMINISTRATOR})
            send(CommandContext(actor, house.now + seconds * SECOND, standing=standing), command)

    enrol(house.doors, create_session(house.doors.engine, script).meeting, house.now)


OPENING = sentences.CHAIR, 0, OpenSitting(sitting="B1")


def adds_guest(actor, day):
    guest = Person(id=f"K{day}", name="Khách", roles=(Role.INVITEE,))
    return actor, day * DAY, AddPerson(person=guest, reason="Mời thêm")


def gets_in_after_a_guess(house):
    sign_in(house, CLERK, "sai")
    return is_signed_in(sign_in(house, CLERK))


def suspended(house):
    found = measures(house)
    naming = [name for name in RULES if "Kỳ họp thứ 31 – Sáng" in found[name].description]
    assert all(found[name].verdict == "not_met" for name in naming)
    return naming


def test_a_sitting_that_nobody_closes_is_exempt_for_three_days(house):
    plan_session(house, 0, OPENING, adds_guest(HUB_ACTOR, 97))
    house.later(3 * DAY - HOUR)
    assert (suspended(house), gets_in_after_a_guess(house)) == ([*RULES], True)
    assert house.audited(AuditAction.ACCOUNT_UNLOCKED)[0].subject == CLERK
    house.later(HOUR)
    assert (suspended(house), gets_in_after_a_guess(house)) == ([], False)
    assert {measures(house)[name].verdict for name in RULES} == {"met"}
    house.later(95 * DAY)
    assert text("vi", "doors.lock_dormant") in sign_in(house, CLERK).text()


def test_a_sitting_that_really_runs_for_a_week_stays_exempt(house):
    plan_session(house, 0, OPENING, *(adds_guest(sentences.CLERK, day) for day in (2, 5, 7)))
    house.later(9 * DAY)
    desk = sign_in(house, CLERK)
    desk.browser.get("/meetings")
    house.later(HOUR)
    assert is_signed_in(desk)
    assert (suspended(house), gets_in_after_a_guess(house)) == ([*RULES], True)
    house.later(DAY)
    assert (suspended(house), gets_in_after_a_guess(house)) == ([], False)


def test_doctor_reads_the_sitting_from_the_journal(house):
    plan_session(house, 0, OPENING)
    installation = Installation(house.doors.settings, house.now, "en", running=True)
    found = {it.name: it for it in assess_level(installation, SOUND).measures}
    installation.close()
    assert "Kỳ họp thứ 31 – Sáng" in found["lockout"].description


def test_staff_prepare_a_session_after_a_hundred_days_under_the_other_rules(house):
    plan_session(house, 101)
    house.later(86 * DAY)
    assert not is_signed_in(sign_in(house, CLERK))
    house.later(14 * DAY)
    dormancy = measures(house)["dormancy"]
    assert dormancy.verdict == "not_met"
    assert re.search("Kỳ họp thứ 31.*admin, thuky", dormancy.description)
    for person in (CLERK, ADMIN):
        assert where(sign_in(house, person).open("/office")) == PASSWORD_PATH
    assert measures(house)["dormancy"].verdict == "met"
    assert not gets_in_after_a_guess(house)


def test_without_a_planned_session_one_administrator_gets_in_to_unlock_the_others(house):
    second = accounts.NewAccount(person="qt2", name="Hai", standing=(Role.ADMINISTRATOR,))
    accounts.add(house.doors, second, THE_HUB, house.now)
    configure(house, security_level="none")  # for the tests' weak password
    house.staff("qt2")
    configure(house, security_level="3")
    house.later(100 * DAY)
    people = CLERK, "qt2", ADMIN
    assert [is_signed_in(sign_in(house, person)) for person in people] == [False, True, False]


def test_a_display_stays_paired_from_session_to_session_but_not_for_ever(house):
    display = house.signed_in(
        pairing.make_display(house.doors, "Màn hình", "hall", house.now).id, Door.WALL
    )

    def is_paired():
        return where(display.open("/")) == "/display"

    for days in (100, 399):
        house.later(days * DAY)
        assert is_paired()
        assert re.search(r"nt-wall=[^,]*Max-Age=34560000", display.answer.headers["set-cookie"])
    house.later(400 * DAY)
    assert not is_paired()
