"""Somebody leaves: what they hold is listed, and handed over or ended."""

import re
from datetime import timedelta
from types import SimpleNamespace

import pytest
from msgspec.structs import replace
from sqlalchemy import select

from hub.auth import accounts, sessions
from hub.auth.service import DAY, Door
from hub.meeting.people import Role
from office.casework.tasks.tables import tasks
from office.kit.holdings import handover
from office.kit.jobs import enqueue
from office.kit.registry import job_kinds
from office.kit.rights.closed_accounts import copy_closed_accounts
from office.kit.rights.departures import owner_or_clerks
from office.kit.rights.tables import post
from office.oversight.centre.api_keys.tables import api_keys
from office.papers.incoming.tables import incoming
from office.papers.outgoing.tables import outgoing
from office.planning.calendars.tables import feeds
from tests.hub.auth.hall import ADMIN, CLERK, HA, SON, THE_HUB
from tests.office.council.accounts.helpers import CLOSE, HEAD, LAN, MEMBER, PAGE, Office, choices


@pytest.fixture
def office(backoffice) -> Office:
    return Office(backoffice)


def test_closing_shows_everything_and_one_press_hands_it_over(office):
    office.hold_everything()
    admin, house = office.admin, office.house
    admin.open(PAGE)
    admin.fill_in(CLOSE, review="yes")
    assert not accounts.find(house.doors, LAN).closed
    assert choices(admin.page, CLOSE) == {
        "tasks.held_given:1": "to:chanh",
        "tasks.held_owed:2": "to:chanh",
        "incoming.title:1": "to:chanh",
        "outgoing.held:1": "end",
        "letters.held_permits:lan": "end",
        "api_keys.title:1": "end",
        "api_keys.title:2": "end",
        "assignments.held_copied:task-1": "end",
    }
    chosen = {"held:tasks.held_given:1": f"to:{CLERK}", "held:api_keys.title:2": f"to:{ADMIN}"}
    assert admin.follow(admin.fill_in(CLOSE, **chosen)) == PAGE
    assert accounts.find(house.doors, LAN).closed
    assert house.rows(tasks, "owner", "person") == [(CLERK, ""), (CLERK, HEAD)]
    assert office.notices(CLERK) == ["signer_left", "handed_over"]
    assert house.rows(incoming, "assignee", "handler") == [(HEAD, "Chanh")]
    assert house.rows(outgoing, "state") == [("returned",)]
    assert (office.works("nt_1111"), office.works("nt_2222")) == (False, True)
    assert not office.link_opens()
    listed = admin.open("/office/centre/keys").text
    assert re.search(r"Lan<small> Đã bàn giao cho Trần Quản Trị", listed)


def test_the_released_form_closes_at_once_and_reopening_brings_nothing_back(office):
    office.hold_everything()
    assert (office.is_permitted(), office.works("nt_1111"), office.link_opens()) == (True,) * 3
    office.admin.open(PAGE)
    office.admin.follow(office.admin.fill_in(CLOSE))
    assert office.read(office.given, "owner") == (HEAD,)
    office.admin.fill_in(f"{PAGE}/open")
    assert not accounts.find(office.house.doors, LAN).closed
    assert (office.is_permitted(), office.works("nt_1111"), office.link_opens()) == (False,) * 3


def test_an_account_that_an_older_version_closed_keeps_its_keys_but_no_permit(office):
    office.hold_everything()
    with office.change() as tx:
        tx.update(api_keys, 1, owner=None)
    accounts.set_closed(office.house.doors, LAN, True, THE_HUB, office.house.now)
    with office.house.office.connect() as connection:
        copy_closed_accounts(office.house.doors.engine, connection)
    assert (office.works("nt_1111"), office.works("nt_2222")) == (True, False)
    office.admin.open(f"{PAGE}/holdings")
    assert choices(office.admin.page, f"{PAGE}/holdings")["api_keys.title:1"] == "end"
    office.admin.open(PAGE)
    office.admin.fill_in(f"{PAGE}/open")
    assert (office.is_permitted(), office.link_opens()) == (False, False)
    assert (office.works("nt_1111"), office.read(office.given, "owner")) == (True, (LAN,))


def test_a_head_who_becomes_a_member_hands_over_the_keys(office):
    head = office.house.signed_in(HEAD, Door.DESK)
    head.open("/office/centre/keys")
    head.fill_in("/office/centre/keys", name="Nền tảng", purpose="data")
    path = f"/office/units/posts/{office.heads_post}"
    office.admin.open(path)
    office.admin.fill_in(path, rank="member")
    assert choices(office.admin.page, path) == {"api_keys.title:1": "end"}
    office.admin.fill_in(path, **{"held:api_keys.title:1": f"to:{ADMIN}"})
    assert office.house.rows(api_keys, "owner", "owner_unit", "revoked_on") == [(ADMIN, None, None)]


def test_a_choice_that_is_not_offered_or_a_new_thing_asks_again(office):
    office.given_by(LAN)
    office.admin.open(PAGE)
    office.admin.fill_in(CLOSE, review="yes")
    to_outsider = {"held:tasks.held_given:1": f"to:{SON}"}
    assert office.admin.fill_in(CLOSE, **to_outsider).status_code == 409
    office.given_by(LAN)
    assert office.admin.fill_in(CLOSE).status_code == 409
    assert not accounts.find(office.house.doors, LAN).closed
    assert office.admin.fill_in(CLOSE).status_code == 303


def test_a_long_list_has_one_choice(office):
    for _ in range(handover.LISTED_SINGLY + 1):
        office.given_by(LAN)
    office.admin.open(PAGE)
    office.admin.fill_in(CLOSE, review="yes")
    (field,) = choices(office.admin.page, CLOSE)
    office.admin.fill_in(CLOSE, **{f"held:{field}": f"to:{CLERK}"})
    assert set(office.house.rows(tasks, "owner")) == {(CLERK,)}


@pytest.mark.parametrize("how", ["remove", "last day"])
def test_moving_to_a_department_hands_over_the_offices_work(office, how):
    office.hold_everything()
    office.appoint(LAN, office.roads.unit)
    path = f"/office/units/posts/{office.post}"
    action = f"{path}?remove" if how == "remove" else path
    office.admin.open(path)
    typed = {} if how == "remove" else {"last_day": f"{office.today:%d/%m/%Y}"}
    office.admin.fill_in(action, **typed)
    assert (office.post, None) in office.house.rows(post, "id", "last_day")
    assert choices(office.admin.page, path)["outgoing.held:1"] == "keep"
    kept = {"held:assignments.held_copied:task-1": f"to:{HEAD}"}
    assert office.admin.fill_in(path, **kept).status_code == 303
    assert (office.post, None) not in office.house.rows(post, "id", "last_day")
    assert office.house.rows(tasks, "owner", "person") == [(HEAD, ""), (CLERK, HEAD)]
    assert (office.is_permitted(), office.link_opens()) == (False, True)
    office.admin.open(f"/office/people/{HEAD}/holdings")
    assert "assignments.held_copied:task-1" in office.admin.page
    assert "held_copied" not in office.admin.open(f"{PAGE}/holdings").text


def test_a_post_that_ends_later_changes_nothing_by_default(office):
    office.hold_everything()
    path = f"/office/units/posts/{office.post}"
    office.admin.open(path)
    office.admin.fill_in(path, last_day=f"{office.today + timedelta(days=20):%d/%m/%Y}")
    assert set(choices(office.admin.page, path).values()) == {"keep"}
    assert office.admin.fill_in(path).status_code == 303
    assert (office.read(office.given, "owner"), office.is_permitted()) == ((LAN,), True)


def test_losing_the_administrators_role_ends_the_keys(office):
    roles = frozenset({Role.ADMINISTRATOR})
    accounts.set_standing(office.house.doors, LAN, roles, THE_HUB, office.house.now)
    office.hold_everything()
    office.admin.open(PAGE)
    office.admin.fill_in(f"{PAGE}/standing", **{"role-administrator": None})
    assert choices(office.admin.page, f"{PAGE}/standing")["api_keys.title:1"] == "end"
    assert office.works("nt_1111")
    office.admin.fill_in(f"{PAGE}/standing")
    assert not accounts.find(office.house.doors, LAN).standing
    assert (office.works("nt_1111"), office.read(office.given, "owner")) == (False, (LAN,))


def test_after_a_post_has_run_out_the_head_gets_the_work_and_access_ends(office):
    office.hold_everything()
    office.appoint(LAN, office.roads.unit)
    office.run_out(office.post)
    office.report(office.given)
    assert (office.notices(HEAD), office.notices(LAN)) == (["reported"], ["given"])
    assert f'href="/office/tasks/{office.given}"' in office.today_of(HEAD)
    clerks = office.today_of(CLERK)
    assert f'href="/office/tasks/{office.given}"' not in clerks
    assert "Phân công lại 1 văn bản đến của người đã thôi" in clerks
    lan = office.house.signed_in(LAN, Door.DESK)
    assert lan.open(f"/office/work/{office.owed}").headers["location"] == "/office/notices?closed"
    assert "NV-0002" not in lan.open("/office/work").text
    assert office.link_opens()
    with office.change() as tx:
        enqueue(tx.connection, job_kinds()["assignments.revoking_left"])
    office.house.work()
    assert not office.link_opens()
    office.appoint(LAN, office.unit.unit, first=office.today + timedelta(days=1))
    office.house.now += DAY
    assert not office.is_permitted()


def test_a_promotion_keeps_the_permit_and_the_work(office):
    office.hold_everything()
    office.appoint(LAN, office.unit.unit, "head", office.today + timedelta(days=1))
    office.run_out(office.post)
    office.report(office.given)
    assert (office.is_permitted(), office.notices(HEAD)) == (True, [])


def test_without_a_head_the_office_decides_on_a_committee_members_task(office):
    committee = office.found("Ban Pháp chế", MEMBER, "committee")
    held, task = office.house.rows(post, "id")[-1][0], office.given_by(MEMBER)
    step = f"/office/tasks/{task}/decide/correct"
    assert office.house.signed_in(CLERK, Door.DESK).open(step).status_code == 400
    office.found("Ban Dân tộc", MEMBER, "committee")
    office.run_out(held)
    office.report(task)
    assert (office.notices(LAN), office.notices(MEMBER)) == (["reported"], [])
    assert f'href="/office/tasks/{task}"' in office.today_of(CLERK)
    opens = [office.house.signed_in(it, Door.DESK).open(step).status_code for it in (CLERK, MEMBER)]
    assert opens == [200, 400]
    office.appoint(SON, committee.unit, "head")
    opens = [office.house.signed_in(it, Door.DESK).open(step).status_code for it in (CLERK, SON)]
    assert opens == [400, 200]


def test_the_key_of_the_offices_head_stops_with_the_post_until_it_is_handed_over(office):
    head = office.house.signed_in(HEAD, Door.DESK)
    head.open("/office/centre/keys")
    head.fill_in("/office/centre/keys", name="Nền tảng", purpose="data")
    secret = re.search(r"nt_\w+", head.page)[0]
    assert office.works(secret)
    office.run_out(office.heads_post)
    assert not office.works(secret)
    admin, path = office.house.signed_in(ADMIN, Door.DESK), f"/office/people/{HEAD}/holdings"
    admin.open(path)
    admin.fill_in(path, **{"held:api_keys.title:1": f"to:{ADMIN}"})
    assert office.works(secret)


def test_a_giver_hands_a_task_over_and_takes_that_back(office):
    task, clerk = office.give(), office.house.clerk
    step = f"/office/tasks/{task}/decide/hand_over"
    clerk.open(step)
    assert clerk.fill_in(step, owner=SON).status_code == 400
    clerk.follow(clerk.fill_in(step, owner=LAN))
    assert office.read(task, "owner", "owner_unit") == (LAN, office.unit.unit)
    assert office.notices(LAN) == ["handed_over"]
    clerk.fill_in(f"/office/tasks/{task}/undo")
    assert (office.read(task, "owner"), office.notices(LAN)) == ((CLERK,), [])


@pytest.mark.parametrize("tick", ["yes", None])
def test_a_new_pin_can_sign_out_a_lost_tablet_and_its_calendar(office, tick):
    house = office.house
    house.enter(HA, house.pin_of(HA), "t1")
    with office.change() as tx:
        tx.connection.execute(feeds.insert().values(person=HA, seed="", digest="", made_at=tx.now))
    office.admin.open(f"/office/people/{HA}")
    office.admin.fill_in(f"/office/people/{HA}/pin", sign_out=tick)
    with house.office.connect() as connection:
        left = (
            sessions.of_person(house.doors, HA, house.now),
            connection.execute(select(feeds)).all(),
        )
    assert list(map(len, left)) == ([0, 0] if tick else [1, 1])


@pytest.mark.parametrize(("choice", "left"), [("end", set()), ("keep", {Role.CLERK})])
def test_a_ticked_duty_ends_with_the_last_post_unless_it_is_kept(office, choice, left):
    doors, path = office.house.doors, f"/office/units/posts/{office.post}"
    accounts.set_standing(doors, LAN, frozenset({Role.CLERK}), THE_HUB, office.house.now)
    office.hold_everything()
    office.appoint(LAN, office.roads.unit)
    office.admin.open(path)
    office.admin.fill_in(f"{path}?remove")
    offered = choices(office.admin.page, path)
    assert offered["accounts.held_duties:clerk"] == "end"
    assert offered["incoming.title:1"] == f"to:{HEAD}"
    assert f"({HEAD}, chưa có mật khẩu)" in office.admin.page
    office.admin.fill_in(path, **{"held:accounts.held_duties:clerk": choice})
    assert accounts.standing_roles(doors, LAN) == left


def test_a_forms_address_opened_again_leads_to_its_page(office):
    answer = office.admin.browser.get(CLOSE, headers={"sec-fetch-mode": "navigate"})
    assert (answer.status_code, answer.headers["location"]) == (303, PAGE)
    assert office.admin.browser.get(CLOSE).status_code == 405


def test_a_clerk_is_not_led_back_to_a_persons_page_that_only_administrators_have(backoffice):
    new = accounts.NewAccount(person="a1", name="Lê An")
    accounts.enrol(backoffice.doors, [new], THE_HUB, backoffice.now)
    path, admin = "/office/people/a1", backoffice.signed_in(ADMIN, Door.DESK)
    assert f'href="{path}"' in admin.open(f"{path}/holdings").text
    assert backoffice.clerk.browser.get(path).status_code == 404
    assert f'href="{path}"' not in backoffice.clerk.open(f"{path}/holdings").raise_for_status().text


def test_a_clerk_whose_role_has_ended_is_not_told_of_their_old_work(office):
    def told(today: set[Role]) -> list[str]:
        site = replace(
            office.house.site,
            roles_of=lambda person: frozenset(today if person == LAN else ()),
        )
        with office.change(ADMIN) as tx:
            tx.request = SimpleNamespace(site=site)
            return owner_or_clerks(tx, LAN)

    office.run_out(office.post)
    assert told({Role.CLERK}) == [LAN]
    assert told(set()) == [CLERK]
