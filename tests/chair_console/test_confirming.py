"""An election is held and confirmed under an item whose own resolution is already adopted."""

import pytest
from msgspec.structs import replace
from playwright.async_api import expect

from hub.meeting.agenda.agenda import StartItem
from hub.meeting.kinds import Choice, Form, SubjectKind
from hub.meeting.personnel.election_ballots import PrepareElection
from hub.meeting.personnel.elections import Nominate, PlanElection
from hub.meeting.personnel.sheet_ballots import DropSheet
from hub.meeting.votes.amendments import ProposeAmendment
from hub.meeting.votes.ballots import CastBallot
from hub.meeting.votes.vote_end import CloseVote
from hub.meeting.votes.vote_results import DeclareResult
from hub.meeting.votes.vote_start import OpenVote
from hub.meeting.votes.vote_subjects import of_candidates
from tests.chair_console.page import gold, other, picture, press_gold
from tests.chair_console.test_buttons import Desk
from tests.hub.meeting.electing import CHIEF
from tests.hub.meeting.sentences import CHAIR, CLERK
from tests.office.record.resolutions import council
from tests.office.secretariat import ONE

pytestmark = [pytest.mark.slow, pytest.mark.timeout(120)]
FEES, AMENDMENT = council.TITLES["fees"], "Giảm một nửa cho hộ nghèo"


def election_in(meeting):
    return next(iter(meeting.elections))


def script():
    yield from list(council.script())[:2]
    yield CHAIR, StartItem(item="fees")
    yield CLERK, ProposeAmendment(item="fees", text=AMENDMENT, person="A4")
    yield from council.voted("Sửa đổi", None, council.newest(SubjectKind.AMENDMENT, "amendments"))
    yield from council.voted(FEES, "fees")
    yield CLERK, PlanElection(title="Bầu cử", posts=(CHIEF,), item="fees")
    yield (
        CLERK,
        lambda m: Nominate(
            election=election_in(m), post=CHIEF.id, name="Lê Văn An", by="Chủ tịch HĐND"
        ),
    )
    yield from council.voted("Danh sách", "fees", lambda m: of_candidates(election_in(m)))


async def hold_election(chamber, desk):
    [election] = desk.screen.parts["elections"]["order"]
    ballot = PrepareElection(
        title="Bầu Chủ tịch UBND",
        election=election,
        parts=(CHIEF.id,),
        item="fees",
        form=Form.SECRET,
    )
    vote = str((await chamber.ask(CHAIR, ballot))["number"])
    await chamber.ask(CHAIR, OpenVote(vote=vote))
    for person in council.HERE:
        await chamber.ask(person, DropSheet(vote=vote, marks="y"), "tablet")
    await chamber.ask(CHAIR, CloseVote(vote=vote))
    await press_gold(desk.page, "Công bố kết quả")


async def test_the_confirming_vote_leaves_the_item_s_resolution_standing(chamber):
    plan = council.planned()
    plan = replace(plan, settings=replace(plan.settings, secret_electronic=True))
    await chamber.open(*script(), plan=plan)
    desk = Desk(page := await chamber.desk(CHAIR), await chamber.screen(CHAIR, "desk"))
    await hold_election(chamber, desk)
    await press_gold(page, "Biểu quyết nghị quyết xác nhận")
    await expect(gold(page)).to_contain_text("Mở biểu quyết")
    await picture(page, "confirming-prepared")
    await press_gold(page, "Mở biểu quyết")
    await desk.until("vote", lambda vote: vote["stage"] == "open")
    vote = desk.screen.parts["vote"]
    assert vote.keys().isdisjoint({"replaces", "amendments"})
    for person in council.HERE:
        await chamber.ask(person, CastBallot(vote=vote["id"], choice=Choice.FOR), "tablet")
    for command in (CloseVote, DeclareResult):
        await chamber.ask(CHAIR, command(vote=vote["id"]))
    await page.locator(".stage .vd").wait_for()
    await expect(page.locator("body")).not_to_contain_text("sửa đổi")
    await picture(page, "confirming-declared")

    await other(page, "Chuẩn bị biểu quyết")
    await picture(page, "confirming-form")
    await page.get_by_role("button", name="Chuẩn bị", exact=True).click()
    await press_gold(page, "Mở biểu quyết")
    await expect(page.locator("dialog[open]")).to_contain_text("mức thu học phí")
    await picture(page, "confirming-repeat-dialog")

    minutes = await chamber.desk(CLERK, size=(1280, 1900))
    await minutes.goto(f"{chamber.wire.url}{ONE}/minutes")
    await expect(minutes.locator("main")).to_contain_text("xác nhận kết quả bầu")
    await expect(minutes.locator("main")).not_to_contain_text("không còn giá trị")
    await picture(minutes, "confirming-minutes")
