"""Each page of a verifiable vote fits the screen, also after a reload at that step."""

import pytest

from hub.meeting.votes.vote_results import DeclareResult
from tests.delegate_ui import boxing
from tests.delegate_ui.budget import ON_PHONE, ON_TABLET
from tests.delegate_ui.look_helpers import SIZES, looked_over
from tests.delegate_ui.sheet_helpers import gold
from tests.delegate_ui.verifiable_helpers import MEMBER, reads
from tests.hub.verifiable.council import MEMBERS
from tests.support.browsing import looks
from tests.support.budgets import over_budget

pytestmark = [pytest.mark.long, pytest.mark.timeout(180)]

LOOKS = looks(("landscape", "light"), seldom=[("phone", "dark"), ("portrait", "light")])


async def sealing(room, tablet):
    await boxing.at_step(tablet, "create")
    yield "create"
    await tablet.due("Tạo khóa")
    await boxing.at_step(tablet, "pledged")
    await tablet.page.reload()
    await room.seal(MEMBERS[1:])
    await tablet.page.reload()
    await boxing.at_step(tablet, "read")
    yield "read"
    await tablet.due("Đã niêm phong")
    await room.sealing("sealed")


async def voting(room, tablet):
    await boxing.open_vote(room)
    await tablet.choice("for").wait_for()
    yield "choices"
    await boxing.choose(tablet, "against")
    yield "confirming"
    await tablet.key("Kiểm tra").click()
    yield "spoiled"
    await gold(tablet, "Lấy phiếu mới")
    await boxing.choose(tablet, "for")
    await boxing.cast(tablet)
    await room.cast()
    yield "cast"


async def counting(room, tablet):
    await boxing.close_vote(room)
    await tablet.page.route("**/box/*/ballots/*", lambda route: route.abort(), times=1)
    await tablet.page.reload()
    await boxing.at_step(tablet, "open")
    yield "open"
    await tablet.due("Mở hòm phiếu")
    await boxing.at_step(tablet, "turned")
    await tablet.key("Trở lại").click()
    yield "waiting"
    await room.turn(MEMBERS[1:2])
    await room.box("closed")
    await room.desk.ask(DeclareResult(vote=room.council.vote_id))
    await tablet.page.locator(".votes .vd").wait_for()
    yield "result"


@pytest.mark.parametrize(("size", "theme"), LOOKS)
async def test_every_step_fits_and_says_that_it_is_unreviewed(hall, size, theme):
    budget = ON_PHONE if size == "phone" else ON_TABLET
    council = boxing.a_council(hall.hub).prepared().begun()
    async with boxing.seated(hall, council, [MEMBER]) as room:
        tablet = await hall.tablet(MEMBER, SIZES[size], color_scheme=theme)
        for steps in (sealing, voting, counting):
            async for step in steps(room, tablet):
                await reads(tablet, "chưa được chuyên gia độc lập thẩm định")
                await looked_over(tablet, f"box-{size}-{step}")
                assert await over_budget(tablet.page, budget) == []
