"""A first session on a real hub: the handover, and the resolution's way to its certification."""

import asyncio
from concurrent.futures import ThreadPoolExecutor
from datetime import date

import pytest
from msgspec.structs import replace
from playwright.sync_api import expect

from hub.auth.service import Door
from hub.meeting.agenda.agenda import StartItem
from hub.meeting.kinds import Form, ItemKind
from hub.meeting.people import Person, Role
from hub.meeting.personnel.election_ballots import PrepareElection
from hub.meeting.personnel.elections import CloseCandidates, Nominate, PlanElection
from hub.meeting.personnel.sheet_counts import ConfirmSheets, EnterSheets
from hub.meeting.personnel.sheets import LineTally, SheetMark
from hub.meeting.sitting.rooms import HandOverPresiding
from hub.meeting.state.meeting import Item
from hub.meeting.votes.ballots import CastBallot
from hub.meeting.votes.committee import ChooseCommittee
from hub.meeting.votes.vote_end import CloseVote
from hub.meeting.votes.vote_results import DeclareResult
from hub.meeting.votes.vote_start import OpenVote
from office.council.roster.operations import begin_term, save_list
from office.council.roster.rules import Delegate
from office.decisions.personnel.tables import entries
from office.decisions.record.resolutions.tables import texts
from office.kit.changes import change
from office.sessions.documents.operations import issue
from office.sessions.documents.tables import renditions
from tests.chair_console.page import SETTLED
from tests.hub.auth.hall import THE_HUB
from tests.hub.meeting.sentences import CHAIR, CLERK, SECRETARY, items, people, plan
from tests.office.decisions.personnel.council import COUNCIL_CHAIR, PAGE
from tests.office.secretariat import ONE
from tests.office.sessions.documents.dossiers.sittings import wait_until
from tests.office.sessions.session.paper.sheet_counts_helpers import HERE, MEMBERS, chosen, current
from tests.support.browsing import faults
from tests.support.pace import PATIENCE_MS

pytestmark = [pytest.mark.long, pytest.mark.timeout(300)]
OUTGOING = Person(id="OLD", name="Phan Văn Cựu", roles=(Role.PRESIDIUM,))
NEW = "A7"


def election_of(meeting):
    return next(iter(meeting.elections))


def elected_on_paper():
    """Return a first session up to the count. Whoever presides is no delegate."""
    line = LineTally(counts={SheetMark.CHOSEN: 75, SheetMark.NOT_CHOSEN: 3})
    papers = {"issued": 80, "returned": 78, "valid": 78, "invalid": 0, "lines": (line,)}
    named = {"post": "ct", "name": f"Nguyễn Văn {NEW}", "person": NEW, "by": "Thường trực"}
    ballot = {"title": "Bầu Chủ tịch HĐND tỉnh", "item": "9", "parts": ("ct",), "form": Form.PAPER}
    script = [
        *chosen(),
        (CHAIR, StartItem(item="9")),
        (CLERK, lambda meeting: ChooseCommittee(members=MEMBERS, vote=next(iter(meeting.votes)))),
        (CLERK, PlanElection(title="Bầu cử", posts=(COUNCIL_CHAIR,), item="9")),
        (CLERK, lambda meeting: Nominate(election=election_of(meeting), **named)),
        (CLERK, lambda m: CloseCandidates(election=election_of(m), vote=next(iter(m.votes)))),
        (CLERK, lambda meeting: PrepareElection(election=election_of(meeting), **ballot)),
        (CHAIR, lambda meeting: OpenVote(vote=current(meeting))),
        (CLERK, lambda meeting: EnterSheets(vote=current(meeting), **papers)),
        (SECRETARY, lambda meeting: EnterSheets(vote=current(meeting), **papers)),
        (SECRETARY, lambda meeting: ConfirmSheets(vote=current(meeting))),
        (CHAIR, lambda meeting: DeclareResult(vote=current(meeting))),
    ]
    return [(OUTGOING.id if who == CHAIR else who, command) for who, command in script]


async def adopt(office):
    vote = current(office.meeting())
    async with office.hub.screen(NEW, "desk") as desk:
        await desk.ask(OpenVote(vote=vote))
        for person in HERE[:44]:
            async with office.hub.screen(person) as tablet:
                await tablet.ask(CastBallot(vote=vote, choice="for"))
        await desk.ask(CloseVote(vote=vote))
        await desk.ask(DeclareResult(vote=vote))


def test_the_new_chair_takes_over_and_the_resolution_is_ready_to_certify(office, chromium):
    item = Item(id="9", title="Bầu Chủ tịch HĐND tỉnh", kind=ItemKind.PERSONNEL, sitting="B1")
    first = plan(people=(*people(), OUTGOING), items=(*items(), item), presiding=OUTGOING.id)
    council = "Hội đồng nhân dân tỉnh Nghệ An"
    session = replace(first.session, name="Kỳ họp thứ nhất", number="1", council=council)
    office.hub.environment["NGHITRUONG_LANGUAGE"] = "vi"
    office.opens(replace(first, session=session), *elected_on_paper())
    listed = [Delegate(person=one.id, name=one.name) for one in people() if one.mandate]
    with office.tables() as engine, change(engine, THE_HUB, office.hub.clock.now()) as tx:
        save_list(tx, begin_term(tx, "XIX", "", date(2026, 1, 1)), date(2026, 1, 1), listed)

    def stored(column):
        with office.tables() as engine, engine.connect() as connection:
            return connection.scalar(column.table.select().with_only_columns(column))

    def page_of(context, person):
        cookies = office.hub.cookies(person, Door.DESK)
        url = office.hub.url
        context.add_cookies([{"name": n, "value": v, "url": url} for n, v in cookies.items()])
        context.set_default_timeout(PATIENCE_MS)
        return context.new_page()

    size = {"base_url": office.hub.url, "viewport": {"width": 1366, "height": 768}}
    with chromium.new_context(**size) as context:
        desk = page_of(context, OUTGOING.id)
        desk.goto("/desk")
        gold = desk.locator(".edge .gold")
        expect(gold).to_contain_text("Biểu quyết nghị quyết xác nhận", timeout=PATIENCE_MS)
        desk.get_by_role("button", name="Bỏ qua gợi ý").click()  # the office drafts it first
        expect(gold).to_contain_text("Mời Chủ tịch mới chủ tọa", timeout=PATIENCE_MS)
        desk.wait_for_function(SETTLED, arg={"wanted": ".edge .gold:not(.lock)", "words": ""})
        gold.click()
        desk.get_by_role("heading", name="Đổi người").wait_for()
    assert office.meeting().rooms["hall"].presiding == NEW

    with chromium.new_context(**size) as context:
        page = page_of(context, CLERK)
        wait_until(lambda: stored(entries.c.id), 120)
        page.goto(PAGE)
        assert not faults(page)
        page.get_by_text("Đã ghi vào danh sách theo kết quả").wait_for()
        page.get_by_role("button", name="Lập dự thảo nghị quyết").click()
        page.get_by_role("link", name="Phát hành cho đại biểu").wait_for()
        wait_until(lambda: stored(renditions.c.state) == "ready", 120)
        with office.tables() as engine, change(engine, THE_HUB, office.hub.clock.now()) as tx:
            issue(tx, 1)
        page.reload()
        page.get_by_role("button", name="Chuẩn bị biểu quyết").click()
        page.get_by_text("Đang biểu quyết tại bàn chủ tọa").wait_for()
        page.get_by_role("link", name="Biên bản niêm phong phiếu").click()
        page.get_by_text("Bảy mươi tám").wait_for()
    with ThreadPoolExecutor() as pool:  # Playwright holds this thread's event loop
        pool.submit(asyncio.run, adopt(office)).result()

    clerk = office.visitor(CLERK)
    clerk.open(f"{ONE}/resolutions")
    wait_until(lambda: stored(texts.c.draft), 120)
    clerk.open(f"{ONE}/resolutions/items/9")
    assert "Xác nhận kết quả bầu chức vụ Chủ tịch HĐND tỉnh" in clerk.text()
    assert "đối với ông (bà) Nguyễn Văn A7, đại biểu Hội đồng nhân dân." in clerk.text()
    clerk.open(f"{ONE}/resolutions")
    assert 'id="submit"' in clerk.page
    clerk.open(PAGE)
    assert "Đã thông qua" in clerk.text()


def test_a_chair_annuls_his_own_election_and_hands_back(office, chromium):
    item = Item(id="9", title="Bầu Chủ tịch HĐND tỉnh", kind=ItemKind.PERSONNEL, sitting="B1")
    listed = (replace(one, name=f"Nguyễn Văn {NEW}") if one.id == "A8" else one for one in people())
    first = plan(people=(*listed, OUTGOING), items=(*items(), item), presiding=OUTGOING.id)
    office.hub.environment["NGHITRUONG_LANGUAGE"] = "vi"
    office.opens(first, *elected_on_paper(), (OUTGOING.id, HandOverPresiding(to=NEW)))
    url, cookies = office.hub.url, office.hub.cookies(NEW, Door.DESK)
    with chromium.new_context(base_url=url, viewport={"width": 1280, "height": 720}) as context:
        context.add_cookies([{"name": n, "value": v, "url": url} for n, v in cookies.items()])
        context.set_default_timeout(PATIENCE_MS)
        desk = context.new_page()
        desk.goto("/desk")
        desk.locator(".top .menu > button").click()
        desk.get_by_role("menuitem", name=f"Nguyễn Văn {NEW} (").wait_for()
        desk.keyboard.press("Escape")
        assert "Hệ quả" not in desk.locator(".bases").first.inner_text()
        desk.locator(".edge .menu > button").click()
        desk.get_by_role("button", name="Biểu quyết, bầu cử").click()
        desk.get_by_role("menuitem").get_by_text("Kết quả đã công bố").click()
        annul = desk.locator(".side").get_by_role("button", name="Hủy kết quả")
        annul.last.click()  # the committee's vote, on which the ballot depends
        desk.locator(".edge .say").get_by_text("là căn cứ của lần biểu quyết sau").wait_for()
        assert desk.locator("dialog[open]").count() == 0
        annul.first.click()
        desk.locator("dialog[open]").get_by_role("textbox").fill("Kiểm phiếu sai")
        desk.locator("dialog[open]").get_by_role("button", name="Hủy kết quả").click()
        desk.locator(".away").get_by_text("Kết quả bầu người đang chủ tọa đã bị hủy").wait_for()
        gold = {"wanted": ".edge .gold:not(.lock)", "words": "chuyển quyền chủ tọa"}
        desk.wait_for_function(SETTLED, arg=gold)
        desk.locator(".edge .gold").click()
        desk.get_by_role("heading", name="Đổi người").wait_for()
    assert office.meeting().rooms["hall"].presiding == OUTGOING.id
