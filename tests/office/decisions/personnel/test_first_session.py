"""On an empty installation, gold alone leads two chairs through the proposed first session."""

import asyncio
from concurrent.futures import ThreadPoolExecutor
from datetime import date

import pytest
from playwright.sync_api import expect

from hub.auth import accounts, desks
from hub.auth.service import Door
from hub.meeting.agenda.confirmations import confirmations
from hub.meeting.kinds import Form, Stage, VoteStage
from hub.meeting.people import Role
from hub.meeting.personnel.sheet_counts import EnterSheets
from hub.meeting.personnel.sheets import LineTally, SheetMark
from hub.meeting.sitting.attendance import CheckIn
from hub.meeting.votes.ballots import CastBallot
from hub.meeting.votes.hands import EnterHands
from hub.meeting.votes.vote_results import AnnulVote
from office.council.roster.operations import begin_term, get_or_create_unit, save_list
from office.council.roster.queries import roster_on
from office.council.roster.rules import Delegate
from office.decisions.record.loader import account_in
from office.kit.changes import change
from office.kit.council.store import save
from office.papers.paperwork.signers import certifier, is_council_chair
from tests.chair_console.chamber import ARTEFACTS
from tests.chair_console.page import SETTLED, TAKEN
from tests.hub.auth.hall import THE_HUB
from tests.office.planning.next_session.helpers import new_clerk
from tests.office.sessions.documents.dossiers.sittings import wait_until
from tests.support.browsing import faults
from tests.support.days import day_ahead
from tests.support.pace import PATIENCE, PATIENCE_MS

pytestmark = [pytest.mark.long, pytest.mark.timeout(600)]
NAMES = ("Trần Thị Bình", "Vũ Văn Cường", "Lý Thị Dung", "Hồ Văn Em", "Mai Thị Giang", "Đỗ Văn Hải")
DELEGATES = {f"DB{number:03}": name for number, name in enumerate(NAMES, 1)}
NEW, VICE, SECRETARY, *COUNTERS = DELEGATES
STANDING = {
    "Chủ tịch HĐND xã": DELEGATES[NEW],
    "Phó Chủ tịch HĐND xã": DELEGATES[VICE],
    "Trưởng Ban Kinh tế - Ngân sách": DELEGATES[SECRETARY],
    "Chủ tịch UBND xã": "Ngô Văn Khoa",
    "Phó Chủ tịch UBND xã": "Đinh Thị Liên",
    "Ủy viên UBND xã": "Tạ Văn Minh",
}
CLOSING = "close:B1"
COUNTED = "() => /:all$|^confirm:|^sheets:/.test(document.querySelector('.edge .gold').dataset.act)"


def ask(office, person, *commands, kind="desk"):
    async def send():
        async with office.hub.screen(person, kind, session="1") as screen:
            for command in commands:
                answer = await screen.ask(command)
                assert "reason" not in answer, (command, answer)

    with ThreadPoolExecutor() as pool:  # Playwright holds this thread's event loop
        pool.submit(asyncio.run, send()).result()


def hall_does_its_part(office):
    """Cast or count the ballots of an open vote. Say whether there was one."""
    meeting = office.meeting()
    vote = meeting.votes.get(meeting.rooms["hall"].vote)
    if vote is None or vote.stage is not VoteStage.OPEN:
        return False
    if vote.sheet:
        line = LineTally(counts={SheetMark.CHOSEN: 6, SheetMark.NOT_CHOSEN: 0})
        count = EnterSheets(vote=vote.id, issued=6, returned=6, valid=6, invalid=0, lines=(line,))
        ask(office, "lan", count)
        ask(office, SECRETARY, count)
    elif vote.form is Form.HANDS:
        ask(office, "lan", EnterHands(vote=vote.id, in_favour=6, against=0, abstain=0))
    else:
        for person in DELEGATES:
            ask(office, person, CastBallot(vote=vote.id, choice="for"), kind="tablet")
    return True


def answer_dialog(desk, act):
    """Type only what nobody can know: who stands, and who counts."""
    dialog = desk.get_by_role("dialog")
    if "nominate" in act:
        post = dialog.locator("select option:checked").inner_text()
        dialog.get_by_label("Họ và tên").fill(STANDING[post])
    if "counting_board" in act:
        for person in COUNTERS:
            dialog.get_by_label(DELEGATES[person]).check()
    desk.screenshot(path=ARTEFACTS / f"first-{act.split(':')[:2][-1]}.png")
    if act.startswith(CLOSING):
        expect(dialog).to_contain_text("Phiên này không còn mục nào chưa xong")
    dialog.locator("[type=submit], .acts .key.danger").click()
    dialog.wait_for(state="detached")


def press_gold(office, desk, until):
    """Press only gold until it does this act. Return the acts."""
    acts = []
    while not (acts and acts[-1].startswith(until)):
        assert len(acts) < 150, f"it goes in circles: {acts}"
        if hall_does_its_part(office):
            desk.wait_for_function(COUNTED)
        desk.evaluate("() => { window.meant = null }")
        ready = {"wanted": ".edge .gold:not(.lock)", "words": ""}
        acts.append(desk.wait_for_function(SETTLED, arg=ready).json_value())
        if "confirm_election" in acts[-1]:
            desk.screenshot(path=ARTEFACTS / "first-confirming.png")
        held = "wait" in desk.locator(".edge .gold").get_attribute("class")
        desk.locator(".edge .gold").click(delay=1500 if held else 0)
        if "hand_over" not in acts[-1]:
            desk.wait_for_function(TAKEN, arg=acts[-1])
            if desk.get_by_role("dialog").count():
                answer_dialog(desk, acts[-1])
    return acts


def account_of(office):
    with office.tables() as engine:
        return account_in(office.hub.doors.settings, engine, 1)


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
        get_or_create_unit(tx, "committee", "Ban Kinh tế - Ngân sách", today)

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
        desk.locator(".desk .edge").wait_for()
        for person in DELEGATES:
            ask(
                office,
                person,
                CheckIn(sitting=next(iter(office.meeting().sittings))),
                kind="tablet",
            )
        acts = press_gold(office, desk, "step:hand_over")
        desk.get_by_text(f"Mời chủ tọa {DELEGATES[NEW]}").wait_for()
        assert not faults(desk)
        assert office.visitor(outgoing).open("/desk").status_code == 403
        show_card(desk, office, NEW)
        desk.keyboard.press("Enter")
        desk.locator(".desk .edge .gold:not(.lock)").wait_for()
        wait_until(lambda: roster_chair() == NEW, PATIENCE)
        acts += press_gold(office, desk, CLOSING)
    print(f"{len(acts)} presses of gold:", *acts)
    wait_until(lambda: office.meeting().session.stage is Stage.CLOSED, PATIENCE)
    chair, *others = confirmations(office.meeting())
    assert [bool(each.vote) for each in (chair, *others)] == [True] * len(STANDING)

    def resolution():
        clerk.open(f"/office/sessions/1/resolutions/items/{chair.item}")
        return clerk.text()

    wait_until(lambda: "được lập từ kết quả bầu" in resolution(), PATIENCE)
    assert "Chủ tịch HĐND xã khóa II đối với ông (bà) Trần Thị Bình, đại biểu" in resolution()
    account = account_of(office)
    signer = certifier(account.export, account.chair, None, None)
    assert (signer.name, is_council_chair(signer)) == (DELEGATES[NEW], True)

    clerk.open("/office/next-session")
    clerk.follow(clerk.fill_in("/office/next-session", starts=day_ahead(30)))
    people = office.meeting(2).people
    assert outgoing not in people
    assert [id for id, person in people.items() if Role.PRESIDIUM in person.roles] == [NEW, VICE]
    ballot = office.meeting(1).elections[chair.election].ballots[0]
    ask(office, NEW, *(AnnulVote(vote=vote, reason="Kiểm sai") for vote in (chair.vote, ballot)))
    wait_until(lambda: roster_chair() == VICE, PATIENCE)
