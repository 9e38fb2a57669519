"""Who finds a body's meeting in a calendar, in a subscription and on paper."""

import re
from datetime import timedelta

import pytest
import vobject

from hub.auth import accounts, audit
from hub.auth.audit import ActingUser
from hub.auth.service import Door
from hub.meeting.rules.day_count import HALL_ZONE
from office.casework.petitions.meetings import store as voters
from office.kit.calendar_entries import CalendarQuery
from office.kit.changes import change
from office.kit.derived_columns import empty_text_values
from office.kit.rights import Actor
from office.oversight.supervision.tables import supervisions
from office.oversight.supervision.visits.tables import visits
from office.planning.calendars.calendar_entries import calendar_entries
from office.planning.calendars.paths import OWN, PATH, WEEK
from office.planning.calendars.rules import week_of, wording_of
from office.public.publishing.weeks.public import weeks
from office.sessions.meetings.rules import Guest
from tests.hub.meeting.sentences import ADMIN, CHAIR, CLERK
from tests.office.forms import filled
from tests.office.planning.invitations.helpers import NEW, USUAL, send, start
from tests.office.secretariat import Secretariat, Visitor, read_pdf
from tests.office.sessions.meetings.council import BUDGET, LEGAL, STANDING, Council
from tests.support.days import day_ahead

pytestmark = pytest.mark.slow
NAME = "Zzphapche"


@pytest.fixture
def council(office: Secretariat) -> Council:
    council = Council(office)
    council.planned(LEGAL, name=NAME, ends=council.now + timedelta(minutes=90))
    council.planned(BUDGET, name="Zzngansach")
    office.hub.start()
    return council


def sees(visitor: Visitor, path: str) -> bool:
    return NAME in visitor.open(path).raise_for_status().text


def test_a_published_meeting_is_marked_when_moved_and_goes_when_cancelled(council: Council) -> None:
    monday, clerk = week_of(council.now.date())[0], council.office.visitor(CLERK)
    week, edition = f"{WEEK}?day={monday}", f"/office/publishing/editions/weeks/{monday}"
    clerk.open(PATH)
    clerk.fill_in(week, **{"meeting-2": "portal"})
    clerk.open(edition)
    seen = re.findall(r'form="publish" name="seen" value="(\w+)"', clerk.page)[0]
    ticks = dict(re.findall(r'name="(confirmed)"[^>]*value="([^"]*)"', clerk.page))
    assert clerk.fill_in(edition, seen=seen, **ticks).status_code == 303, clerk.refusal()

    def marks() -> list[bool]:
        with council.office.tables() as engine, engine.connect() as connection:
            return [bool(line.moved) for week in weeks(connection, 2**62) for line in week.lines]

    assert marks() == [False]
    for action, fields, expected in (("edit", {"venue": "Phòng 9"}, [True]), ("cancel", {}, [])):
        clerk.open(path := f"/office/meetings/2/{action}")
        assert clerk.fill_in(path, **fields).status_code == 303
        assert marks() == expected


def test_a_meeting_is_private_until_its_chair_shares_it(council: Council) -> None:
    visitor = council.office.visitor
    week = f"{WEEK}?day={week_of(council.now.date())[0]}"
    clerk = visitor(CLERK)
    other = visitor("A21", Door.SEAT)
    assert sees(visitor("A12", Door.SEAT), OWN)
    assert sees(clerk, PATH)
    assert NAME not in read_pdf(clerk.browser.get(f"{WEEK}/file").content)
    for outsider in map(visitor, ("A20", CHAIR, ADMIN)):
        for path in (
            PATH,
            f"{PATH}?span=month",
            f"{PATH}?span=ahead&show=mine",
            f"{PATH}/feed/ics",
        ):
            assert not sees(outsider, path)

    choice = {"meeting-2": "council", "was:meeting-2": filled(clerk.page, week)["was:meeting-2"]}
    for person, entitled in {"A20": False, "A12": False, "A10": True}.items():
        user = visitor(person)
        user.open(PATH)
        assert user.fill_in(week, **choice).status_code == 303
        assert sees(other, f"{OWN}?show=all") is entitled
    assert not sees(other, OWN)
    assert not sees(visitor("X6"), f"{PATH}?show=all")
    assert not sees(visitor("I1", Door.SEAT), f"{OWN}?show=all")
    paper = read_pdf(other.browser.get(f"{OWN}/week/file").content)
    assert NAME in paper
    assert "Zzngansach" not in paper

    clerk.fill_in(week)  # her page still says "private"
    assert sees(other, f"{OWN}?show=all")


def test_a_meeting_names_only_the_bodies_of_which_somebody_is_listed(office: Secretariat) -> None:
    council, front = Council(office), Guest(name="Lê An", title="Chủ tịch MTTQ tỉnh")
    council.planned(STANDING)
    for guests in ((Guest(person="X5"),), (front,), ()):
        council.planned(STANDING, usual_guests=False, guests=guests)
    day = council.now.date()
    with council.site() as site, site.office.connect() as connection:
        query = CalendarQuery(
            site=site, actor=Actor(CLERK), roles={}, first=day, last=day, language="vi"
        )
        entries = [one for one in calendar_entries(connection, query) if one.bodies]
    entries.sort(key=lambda entry: entry.key)
    assert [entry.attendees.split(", ")[1:] for entry in entries] == [
        ["Ủy ban nhân dân", "Ủy ban Mặt trận Tổ quốc"],
        ["Ủy ban nhân dân"],
        ["Ủy ban Mặt trận Tổ quốc"],
        [],
    ]
    assert len(set(map(wording_of, entries))) == 1  # so a choice to share it stays


def test_a_subscription_lasts_until_it_is_revoked_or_the_account_closed(council: Council) -> None:
    member = council.office.visitor("A12", Door.SEAT)
    phone = council.office.stranger().browser
    page = f"{OWN}/feed"

    def subscribe() -> str:
        member.open(page)
        member.follow(member.fill_in(page))
        return re.findall(r'value="[^"]*(/calendar/[^"]+ics)"', member.page)[0]

    address = subscribe()
    events = vobject.readOne(phone.get(address).text, validate=True).vevent_list
    [event] = [event for event in events if event.uid.value.startswith("meeting-")]
    assert event.uid.value.startswith("meeting-2@")
    assert (event.summary.value, event.location.value) == (NAME, "Phòng họp 1")
    assert event.dtstart.value == council.now.replace(tzinfo=HALL_ZONE)
    assert event.dtend.value - event.dtstart.value == timedelta(minutes=90)

    unknown = phone.get("/calendar/x/meetings.ics").status_code
    member.fill_in(f"{page}?revoke")
    assert phone.get(address).status_code == unknown != 200
    address = subscribe()
    assert phone.get(address).status_code == 200
    hub = council.hub
    logged = [it for it in audit.entries(hub.doors) if it.detail == {"purpose": "calendar_feed"}]
    assert [(it.actor, it.act) for it in logged] == [
        ("A12", f"link_{act}") for act in ("issued", "ended", "issued")
    ]
    for closed in (True, False):
        accounts.set_closed(hub.doors, "A12", closed, ActingUser(ADMIN, ""), hub.clock.now())
        assert phone.get(address).status_code == unknown


def test_the_delegations_work_is_kept_apart_from_the_councils(council: Council) -> None:
    office = council.office
    day = council.now.date()
    with (
        office.tables() as engine,
        change(engine, ActingUser(CLERK, ""), office.hub.clock.now()) as tx,
    ):
        for workspace in ("council", "delegation"):
            voters.add(
                tx,
                day=day,
                hour="08:00",
                round="",
                place=f"zz-voters-{workspace}",
                workspace=workspace,
            )
            plan = {"overseer": "Đoàn", "first_day": day, "last_day": day, "workspace": workspace}
            supervision = tx.insert(supervisions, **empty_text_values(supervisions) | plan)
            visit = {
                "day": day,
                "place": f"zz-visit-{workspace}",
                "departure": "07:00",
                "going": [],
                "told": {},
            }
            tx.insert(visits, **empty_text_values(visits) | visit, supervision=supervision)

    def found(person: str, path: str = PATH) -> set[str]:
        page = office.visitor(person).open(path).raise_for_status().text
        return set(re.findall(r"zz-(\w+-\w+)", page))

    assert found("A21") == {"voters-council", "visit-council"}
    assert found("X4") == {"voters-delegation", "visit-delegation"}
    assert found("A5", f"{OWN}?show=all") == {"voters-council"}
    assert len(found(CLERK)) == 4


def test_an_invitation_shows_its_reply_and_its_cancellation(office: Secretariat) -> None:
    head = start(office)
    send(head, NEW, **USUAL | {"day": day_ahead(40)})
    member = office.visitor("A12", Door.SEAT)
    upcoming = member.open("/my/invitations").headers["location"]
    assert "Chưa trả lời" in member.open(upcoming).text
    send(member, "/my/invitations/2", reply="declined", note="Đi công tác")
    assert re.search(r'href="/my/invitations/2".*Vắng', member.open(upcoming).text)
    assert "meeting-2" not in member.open(f"{OWN}/feed/ics").text
    send(head, "/office/meetings/2/cancel", reason="Bão số 5")
    assert "Bão số 5" in member.open(upcoming).text


def test_a_guest_whose_only_meeting_was_cancelled_is_led_to_the_notice(office: Secretariat) -> None:
    head = start(office)
    send(head, NEW, **USUAL | {"day": day_ahead(40)}, guests=["X4"])
    guest = office.visitor("X4", Door.SEAT)
    assert guest.open("/my/invitations").headers["location"].startswith(OWN)
    send(head, "/office/meetings/2/cancel", reason="Bão số 5")
    assert guest.follow(guest.open("/my/invitations")) == "/my/notices"
    assert "hủy" in guest.open("/my/notices").text.lower()
