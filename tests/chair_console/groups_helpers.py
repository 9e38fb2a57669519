"""What `test_groups.py` shares with other tests."""

import asyncio

from msgspec.structs import replace
from playwright.async_api import Page

from hub.auth.service import Door
from hub.meeting.kinds import ItemKind
from hub.meeting.sitting.session import Plan
from hub.meeting.state.meeting import Item, Room
from tests.chair_console.chamber import Chamber
from tests.delegate_ui.sitting import CHAIR, SITTING, council

LEADS, KEEPS, SPEAKS, OTHER = "D09", "D17", "D25", "D10"
GROUP_1 = Room(
    id="to1",
    name="Tổ thảo luận số 1",
    kind="group",
    presiding=LEADS,
    secretary=KEEPS,
    groups=("G1", "G2"),
)
GROUP_2 = Room(
    id="to2", name="Tổ thảo luận số 2", kind="group", presiding=OTHER, groups=("G3", "G4")
)


def planned() -> Plan:
    """Return the council with two groups' rooms, their discussion, and the plenary after it."""
    plan = council(demonstration=False)
    discussion = Item(
        id="g",
        title="Thảo luận tại tổ về kinh tế - xã hội năm 2026",
        kind=ItemKind.GROUP_DISCUSSION,
        sitting=SITTING,
    )
    at = [item.id for item in plan.items].index("28")
    items = (*plan.items[:at], discussion, *plan.items[at:])
    return replace(plan, items=items, rooms=(*plan.rooms, GROUP_1, GROUP_2))


async def desk_of(chamber: Chamber, person: str, room: str) -> Page:
    """Return the desk of a group's room, at which somebody is signed in."""
    page = await chamber.desk(CHAIR)
    await page.context.clear_cookies()
    cookies = await asyncio.to_thread(chamber.hub.cookies, person, Door.DESK, f"{person}-{room}")
    url = chamber.wire.url
    cookies |= {"nt-theme": "light", "nt-language": "vi"}
    await page.context.add_cookies(
        [{"name": k, "value": v, "url": url} for k, v in cookies.items()]
    )
    await page.goto(f"{url}/desk?room={room}")
    await page.wait_for_selector(".desk .edge")
    return page
