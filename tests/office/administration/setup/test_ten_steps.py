"""From an empty installation to the first ballot, in a browser."""

from collections import Counter
from contextlib import AsyncExitStack

import pytest

from hub.meeting.agenda.progress import THE_PROGRAMME
from hub.meeting.people import Role
from tests.office.administration.setup.journey import (
    CLERK,
    PASSWORD,
    describe_council,
    first_ballot,
    open_device,
    set_up,
)
from tests.office.council.roster.people_helpers import LIST


@pytest.mark.slow
@pytest.mark.timeout(180)
async def test_ten_steps_lead_to_the_first_ballot(bundled, office, set_up_path, browser):
    journey = await first_ballot(browser, office.hub.url + set_up_path)
    print(*journey.steps, f"{journey.clicks} clicks, {len(journey.typed)} fields", sep="\n")
    assert len(journey.steps) == 10, journey.steps
    assert [text for text, count in Counter(journey.typed).items() if count > 1] == [PASSWORD]
    meeting = office.meeting()
    [vote] = meeting.votes.values()
    assert vote.about == THE_PROGRAMME
    assert (vote.frozen.total, len(vote.frozen.roll), len(vote.ballots)) == (4, 3, 1)
    assert meeting.session.council == "Hội đồng nhân dân xã Tân Phú"
    assert meeting.people["admin"].name == CLERK
    assert Role.CLERK in meeting.people["admin"].roles


@pytest.mark.long
@pytest.mark.timeout(180)
async def test_the_guide_proposes_the_peoples_committees_head(
    bundled, office, set_up_path, browser
):
    async with AsyncExitStack() as stack:
        pc = await open_device(browser, stack, office.hub.url + set_up_path)
        await set_up(pc)
        await describe_council(pc)
        await pc.follow("Nhập danh sách đại biểu")
        await pc.upload("Tệp danh sách", "đại biểu.csv", LIST.encode(), "text/csv")
        await pc.follow("Xem trước")
        await pc.follow("Lưu danh sách")
        await pc.follow("Xem các Ban và cơ quan")
        await pc.sees("Phạm Văn Cường: Chủ tịch, UBND xã Tân Phú")
        await pc.follow("Giao chức vụ")
        assert await pc.page.inner_text(".key.gold") == "Lập kỳ họp"
        pc.assert_no_faults()
