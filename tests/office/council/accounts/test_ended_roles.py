"""A right ends with its duty, post or mandate, on pages and on open screens."""

import asyncio
from datetime import date, timedelta

import pytest

from db.accounts import account, given_role
from db.engine import write
from hub.auth import accounts
from hub.auth.service import Door
from hub.meeting.people import Role
from hub.meeting.sitting.session import OpenSitting
from office.council.roster.operations import get_or_create_unit
from office.kit.changes import change
from office.kit.rights.tables import post
from tests.hub.auth.hall import ADMIN, HA
from tests.office.council.roster.in_office_helpers import end, enter, today
from tests.office.sessions.members.council import BY, SIX, council
from tests.support.days import day_ahead
from tests.support.pace import PATIENCE

CLERKS = frozenset({Role.CLERK})
PAGES = ("/office/letters", "/office/roster/terms/new", "/office/sessions/1/people", "/desk")
OPENED = ("A1", OpenSitting(sitting="B1"))


def statuses(office, person="C1"):
    visitor = office.visitor(person)
    return [visitor.open(path).status_code for path in PAGES]


def give_duty(office):
    new = accounts.NewAccount(person="C1", name="Cán Bộ", standing=(Role.CLERK,))
    accounts.add(office.hub.doors, new, BY, office.hub.clock.now())


def save_duties(admin, **ticks):
    admin.open("/office/people/C1")
    assert admin.fill_in("/office/people/C1/standing", review=None, **ticks).status_code == 303


async def is_dismissed(screen):
    await asyncio.wait_for(screen.closed.wait(), PATIENCE)
    return screen.gone == "rights_changed"


@pytest.mark.slow
def test_a_removed_duty_ends_in_every_session_and_is_not_copied_into_the_next(office):
    give_duty(office)
    office.opens(council(day_ahead(3)))
    admin = office.visitor("admin")
    assert statuses(office) == [200] * 4
    save_duties(admin, **{"role-clerk": None})
    assert statuses(office) == [403] * 4
    for act in ("close", "open"):
        admin.open("/office/people/C1")
        admin.fill_in(f"/office/people/C1/{act}")
    assert statuses(office) == [403] * 4
    assert office.meeting().people["C1"].roles == (Role.CLERK,)
    assert "Office clerk: ended" in admin.open("/office/sessions/1/people").text
    assert "no such duty" not in admin.open("/office").text

    admin.open("/office/import")
    days = {"starts": day_ahead(30), "ends": day_ahead(30)}
    admin.follow(admin.fill_in("/office/sessions", name="Kỳ họp thứ 32", people="1", **days))
    assert {"C1", "S1"} & office.meeting(2).people.keys() == {"S1"}
    save_duties(admin, **{"role-clerk": "on"})
    assert statuses(office) == [200] * 4


@pytest.mark.slow
def test_a_role_given_for_one_session_outlasts_a_duty_and_is_shown(office):
    office.opens(council(day_ahead(3)))
    admin = office.visitor("admin")
    save_duties(admin, **{"role-clerk": "on"})
    save_duties(admin, **{"role-clerk": None})
    assert statuses(office) == [200] * 4
    assert "Kỳ họp thứ 31 · Office clerk" in admin.open("/office/people/C1/holdings").text
    admin.open("/office/sessions/1/people/C1")
    admin.follow(admin.fill_in("/office/sessions/1/people/C1", role=["observer"]))
    assert statuses(office) == [403] * 4
    assert "Kỳ họp thứ 31 · Office clerk" not in admin.open("/office/people/C1/holdings").text


@pytest.mark.slow
@pytest.mark.parametrize(("creator", "listed"), [("admin", {"S1"}), ("C1", {"C1", "S1"})])
def test_a_role_given_for_one_session_is_not_copied_by_somebody_else(office, creator, listed):
    office.opens(council(day_ahead(3)))
    visitor, days = office.visitor(creator), {"starts": day_ahead(30), "ends": day_ahead(30)}
    visitor.open("/office/import")
    visitor.follow(visitor.fill_in("/office/sessions", name="Kỳ họp thứ 32", people="1", **days))
    assert {"C1", "S1"} & office.meeting(2).people.keys() == listed


@pytest.mark.slow
def test_an_older_releases_clerk_without_the_duty_only_finishes_the_sitting(office):
    office.hub.prepare(council(day_ahead(0)), OPENED)
    with write(office.hub.engine) as connection:
        connection.execute(given_role.delete())
        connection.execute(account.update().values(duties_checked=False))
    office.hub.start()
    admin = office.visitor("admin")
    assert statuses(office) == [403, 403, 200, 200]
    assert 'href="/office/people/C1"' in admin.open("/office").text
    assert "A session lists this person as Office clerk" in admin.open("/office/people/C1").text
    save_duties(admin)
    assert statuses(office) == [403] * 4
    assert 'href="/office/people/C1"' not in admin.open("/office").text


@pytest.mark.slow
async def test_open_screens_close_when_a_duty_a_post_or_a_mandate_ends(office):
    give_duty(office)
    hub = office.opens(council(day_ahead(0)), OPENED).hub
    with office.tables() as engine:
        enter(engine, *SIX)
        with change(engine, BY, hub.clock.now()) as tx:
            unit = get_or_create_unit(tx, "office", "Văn phòng", today())
            own = {"unit": unit, "person": "S1", "rank": "member", "title": "CV"}
            held = tx.insert(post, **own, first_day=date(2021, 7, 1))
        async with (
            hub.screen("C1", "desk") as clerk,
            hub.screen("S1", "desk") as secretary,
            hub.screen("A5") as leaver,
            hub.screen("A1", "desk") as chair,
        ):
            for screen in (clerk, secretary, leaver, chair):
                await screen.until(lambda parts: "session" in parts)
            accounts.set_standing(hub.doors, "C1", frozenset(), BY, hub.clock.now())
            assert await is_dismissed(clerk)
            with change(engine, BY, hub.clock.now()) as tx:
                tx.update(post, held, last_day=today() - timedelta(days=1))
            assert await is_dismissed(secretary)
            end(engine, "A5", today())
            assert await is_dismissed(leaver)
            assert not chair.closed.is_set()
    assert office.visitor("A5", Door.SEAT).open("/tablet").status_code == 403
    assert office.meeting().people["A5"].mandate


def test_a_closed_account_gets_no_way_to_sign_in(backoffice):
    admin, path = backoffice.signed_in(ADMIN, Door.DESK), f"/office/people/{HA}"
    acts = [f"{path}/{act}" for act in ("pin", "card", "link", "set-up")]
    offering = admin.open(path).text
    assert all(f'action="{act}"' in offering for act in acts)
    accounts.set_closed(backoffice.doors, HA, True, BY, backoffice.now)
    assert not any(f'action="{act}"' in admin.open(path).text for act in acts)
    for act in acts:
        admin.page = offering
        admin.fill_in(act)
        assert "Tài khoản này đã khóa" in admin.page, act
