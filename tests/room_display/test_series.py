"""The wall says which of several votes one is, and which drafts are voted on together."""

import re

import pytest
from playwright.async_api import expect

from hub.meeting.kinds import SeriesKind, SubjectKind
from hub.meeting.state.vote_state import Subject
from hub.meeting.votes.series import Part, PrepareSeries
from hub.meeting.votes.vote_end import CloseVote
from hub.meeting.votes.vote_results import DeclareResult
from hub.meeting.votes.vote_start import OpenVote, PrepareVote
from tests.browsing import ROOT, grave, pictured
from tests.pace import PATIENCE_MS
from tests.room_display.conftest import Chamber, Past, shows
from tests.room_display.council import CHAIR, LONG, LONGEST, SHORT
from tests.room_display.measuring import readable

pytestmark = [pytest.mark.slow, pytest.mark.timeout(90)]
ARTEFACTS = ROOT / "artefacts/hall"


def listed(past: Past) -> None:
    """Let a list of four drafts, one with the longest title, be put to the vote."""
    past.opened(SHORT)
    parts = tuple(
        Part(title=past.meeting.items[key].title, item=key) for key in (SHORT, LONG, LONGEST, "48")
    )
    series = past.meeting.next_id
    title = "Các dự thảo nghị quyết không còn ý kiến khác nhau"
    past.did(CHAIR, PrepareSeries(kind=SeriesKind.CONSENT, title=title, parts=parts))
    about = Subject(kind=SubjectKind.CONSENT, of=series)
    past.did(CHAIR, PrepareVote(title=title, about=about, seconds=600))


async def test_the_wall_lists_what_is_voted_on_together(chamber: Chamber) -> None:
    meeting = await chamber.open(listed)
    vote = meeting.rooms["hall"].vote or ""
    await chamber.ask(OpenVote(vote=vote))
    wall = await chamber.wall()
    await shows(wall, "vote")
    await wall.locator(".w-drafts li").nth(3).wait_for()
    await wall.get_by_text("Biểu quyết chung 4 dự thảo").first.wait_for()
    ARTEFACTS.mkdir(parents=True, exist_ok=True)
    await pictured(wall, ARTEFACTS / "series-vote.png")
    boxes = await wall.locator(".w-drafts li").evaluate_all(
        "(lines) => lines.map((one) => one.getBoundingClientRect().bottom)"
    )
    band = await wall.locator(".w-big").evaluate("(one) => one.getBoundingClientRect().top")
    assert max(boxes) <= band
    last = wall.locator(".w-drafts li").last
    await expect(last).to_be_in_viewport(ratio=0.99, timeout=PATIENCE_MS)
    light = await chamber.wall(query="?theme=light")
    await light.locator(".w-drafts li").nth(3).wait_for()
    for one in (wall, light):
        assert await grave(one) == []
    await chamber.ask(CloseVote(vote=vote))
    await chamber.ask(DeclareResult(vote=vote))
    await shows(wall, "result")
    await pictured(wall, ARTEFACTS / "series-result.png")


async def test_the_result_of_one_issue_names_its_draft(chamber: Chamber) -> None:
    def prepared(past: Past) -> None:
        past.opened(LONG)
        parts, series = (Part(title="Mức thu"), Part(title="Thời hạn")), past.meeting.next_id
        past.did(CHAIR, PrepareSeries(kind=SeriesKind.ISSUES, item=LONG, title="Đất", parts=parts))
        first = next(iter(past.meeting.procedure.series[series].parts))
        about = Subject(kind=SubjectKind.ISSUE, of=series, part=first)
        past.did(CHAIR, PrepareVote(title="Mức thu", item=LONG, about=about, seconds=600))

    meeting = await chamber.open(prepared)
    vote = meeting.rooms["hall"].vote or ""
    for command in (OpenVote, CloseVote, DeclareResult):
        await chamber.ask(command(vote=vote))
    wall = await chamber.wall()
    await shows(wall, "result")
    named = re.compile(rf"^Mục {LONG} \([^()]{{20,61}}\) · Vấn đề 1/2: Mức\sthu$")
    await expect(wall.locator(".w-question")).to_have_text(named, timeout=PATIENCE_MS)
    await pictured(wall, ARTEFACTS / "issue-result.png")
    await readable(wall)
