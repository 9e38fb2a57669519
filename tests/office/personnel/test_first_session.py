"""On an empty installation, an outgoing chair is named, presides, hands over and is gone."""

import asyncio
from concurrent.futures import ThreadPoolExecutor
from datetime import date

import pytest
from playwright.sync_api import expect

from hub.auth import accounts, desks
from hub.auth.service import Door
from hub.meeting.agenda.agenda import StartItem
from hub.meeting.kinds import AttendanceKind, Form
from hub.meeting.people import Role
from hub.meeting.personnel.election_ballots import PrepareElection
from hub.meeting.personnel.elections import CloseCandidates, Nominate, PlanElection
from hub.meeting.personnel.sheet_counts import ConfirmSheets, EnterSheets
from hub.meeting.personnel.sheets import LineTally, SheetMark
from hub.meeting.sitting.attendance import RecordAttendance
from hub.meeting.sitting.session import OpenSitting
from hub.meeting.votes.ballots import CastBallot
from hub.meeting.votes.committee import ChooseCommittee
from hub.meeting.votes.vote_end import CloseVote
from hub.meeting.votes.vote_results import AnnulVote, DeclareResult
from hub.meeting.votes.vote_start import OpenVote, PrepareVote
from office.kit.changes import change
from office.kit.council.store import save
from office.roster.operations import begin_term, save_list
from office.roster.queries import roster_on
from office.roster.rules import Delegate
from tests.browsing import faults
from tests.chair_console.page import SETTLED
from tests.days import day_ahead
from tests.hub.auth.hall import THE_HUB
from tests.office.documents.dossiers.sittings import wait_until
from tests.office.next_session.test_views import new_clerk
from tests.office.personnel.council import COUNCIL_CHAIR
from tests.pace import PATIENCE, PATIENCE_MS

pytestmark = [pytest.mark.long, pytest.mark.timeout(300)]
NAMES = ("Trần Thị Bình", "Vũ Văn Cường", "Lý Thị Dung", "Hồ Văn Em", "Mai Thị Giang", "Đỗ Văn Hải")
DELEGATES = {f"DB{number:03}": name for number, name in enumerate(NAMES, 1)}
NEW, _, SECRETARY, *COUNTERS = DELEGATES


def ask(office, person, *commands, kind="desk"):
    async def send():
        async with office.hub.screen(person, kind) as screen:
            for command in commands:
                answer = await screen.ask(command)
                assert "reason" not in answer, (command, answer)

    with ThreadPoolExecutor() as pool:  # Playwright holds this thread's event loop
        pool.submit(asyncio.run, send()).result()


def elect(office, chair):
    """Open the session and elect `NEW` on paper. Return the ballot's id."""

    def vote():
        return office.meeting().rooms["hall"].vote

    meeting = office.meeting()
    sitting, item = next(iter(meeting.sittings)), meeting.agenda[0]
    roll = RecordAttendance(sitting=sitting, people=tuple(DELEGATES), kind=AttendanceKind.PRESENT)
    ask(office, "lan", roll)
    ask(
        office,
        chair,
        OpenSitting(sitting=sitting),
        StartItem(item=item),
        PrepareVote(title="Thủ tục", form=Form.NAMED),
    )
    agreed = vote()
    ask(office, chair, OpenVote(vote=agreed))
    for person in DELEGATES:
        ask(office, person, CastBallot(vote=agreed, choice="for"), kind="tablet")
    ask(office, chair, CloseVote(vote=agreed), DeclareResult(vote=agreed))
    ask(
        office,
        "lan",
        ChooseCommittee(members=tuple(COUNTERS), vote=agreed),
        PlanElection(title="Bầu cử", posts=(COUNCIL_CHAIR,), item=item),
    )
    [election] = office.meeting().elections
    ask(
        office,
        "lan",
        Nominate(election=election, post="ct", name=DELEGATES[NEW], person=NEW, by="Chủ tọa"),
        CloseCandidates(election=election, vote=agreed),
        PrepareElection(
            election=election, title="Bầu Chủ tịch HĐND", item=item, parts=("ct",), form=Form.PAPER
        ),
    )
    line = LineTally(counts={SheetMark.CHOSEN: 6, SheetMark.NOT_CHOSEN: 0})
    count = EnterSheets(vote=vote(), issued=6, returned=6, valid=6, invalid=0, lines=(line,))
    ask(office, chair, OpenVote(vote=vote()))
    ask(office, "lan", count)
    ask(office, SECRETARY, count, ConfirmSheets(vote=vote()))
    ask(office, chair, DeclareResult(vote=vote()))
    return vote()


def show_card(page, office, person):
    pin = office.pin_of(person)
    page.locator("#number").fill(person)
    page.keyboard.press("Enter")
    page.locator("#pin").fill(pin)


def test_from_the_form_to_the_next_session(office, chromium):
    office.hub.environment["NGHITRUONG_LANGUAGE"] = "vi"
    office.hub.start()
    clerk, today = new_clerk(office, Role.ADMINISTRATOR), date.fromisoformat(day_ahead(0))
    listed = [Delegate(person=id, name=name) for id, name in DELEGATES.items()]
    with office.tables() as engine, change(engine, THE_HUB, office.hub.clock.now()) as tx:
        save(tx, level="commune", name="Hội đồng nhân dân xã Tân Phú")
        save_list(tx, begin_term(tx, "II", "", today), today, listed)

    def roster_chair():
        with office.tables() as engine, engine.connect() as connection:
            return getattr(roster_on(connection, today).chair, "person", None)

    url = office.hub.url
    size = {"base_url": url, "viewport": {"width": 1366, "height": 768}}
    with chromium.new_context(**size) as at_office, chromium.new_context(**size) as in_hall:
        for context in (at_office, in_hall):
            context.set_default_timeout(PATIENCE_MS)
        cookies = office.hub.cookies("lan", Door.DESK, "office")
        at_office.add_cookies([{"name": n, "value": v, "url": url} for n, v in cookies.items()])
        form = at_office.new_page()
        form.goto("/office/next-session")
        form.get_by_label("Ngày bắt đầu").fill(day_ahead(0))
        form.locator("textarea").fill("Bầu Chủ tịch HĐND xã\nBế mạc")
        form.fill("#field-outgoing", "Ông Phan Văn Cựu")
        expect(form.locator("#field-chair option:checked")).to_have_text(
            "Phan Văn Cựu", timeout=PATIENCE_MS
        )
        form.select_option("#field-secretary", SECRETARY)
        form.get_by_role("button", name="Lập kỳ họp").click()
        form.get_by_role("heading", name="Kỳ họp thứ nhất").wait_for()
        outgoing = office.meeting().rooms["hall"].presiding

        desk = in_hall.new_page()
        desk.goto("/sign-in")
        device = desks.find_by_short_id(office.hub.doors, desk.inner_text(".mark b"))
        desks.set_desk(office.hub.doors, device, THE_HUB, office.hub.clock.now(), desk=True)
        wait_until(lambda: outgoing in accounts.names(office.hub.doors), PATIENCE)
        show_card(desk, office, outgoing)
        desk.keyboard.press("Enter")
        gold = desk.locator(".edge .gold")
        desk.locator(".desk .edge").wait_for()
        ballot = elect(office, outgoing)
        desk.wait_for_function(SETTLED, arg={"wanted": ".edge .gold", "words": "chủ tịch mới"})
        gold.click()
        desk.get_by_text(f"Chủ tọa hiện nay là {DELEGATES[NEW]}").wait_for()
        assert not faults(desk)
        assert office.visitor(outgoing).open("/desk").status_code == 403
        show_card(desk, office, NEW)
        desk.keyboard.press("Enter")
        desk.locator(".desk .edge .gold:not(.lock)").wait_for()
        wait_until(lambda: roster_chair() == NEW, PATIENCE)

    clerk.open("/office/next-session")
    clerk.follow(clerk.fill_in("/office/next-session", starts=day_ahead(30)))
    people = office.meeting(2).people
    assert outgoing not in people
    assert [id for id, person in people.items() if Role.PRESIDIUM in person.roles] == [NEW]
    ask(office, NEW, AnnulVote(vote=ballot, reason="Kiểm phiếu sai"))
    wait_until(lambda: roster_chair() is None, PATIENCE)
