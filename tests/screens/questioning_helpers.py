"""What `test_questioning.py` shares with other tests."""

from collections.abc import AsyncIterator
from contextlib import AsyncExitStack

import pytest_asyncio
from msgspec.structs import replace
from playwright.async_api import Browser, Page, ViewportSize

from hub.auth.service import Door
from hub.meeting.agenda.agenda import StartItem
from hub.meeting.kinds import ItemKind
from hub.meeting.people import Person, Role
from hub.meeting.questioning.office_holders import ListOfficeHolder
from hub.meeting.questioning.question_groups import AdoptGroups, ProposeGroup
from hub.meeting.questioning.questions import AskInWriting, SortQuestion
from hub.meeting.sitting.session import Plan
from hub.meeting.speaking.registration import OpenRegistration
from hub.meeting.state.meeting import Meeting
from tests.chair_console.chamber import OPENED, Chamber, present
from tests.delegate_ui.conftest import LANDSCAPE, Tablet
from tests.delegate_ui.sitting import (
    CHAIR,
    CLERK,
    DELEGATES,
    HA,
    INVITEE,
    TECHNICIAN,
    council,
)
from tests.hub.served import Hub
from tests.support.browsing import ROOT
from tests.support.pace import PATIENCE_MS

ARTEFACTS = ROOT / "artefacts/questioning"
ITEM, OTHER = "32", "M02"
TITLE = (
    "Việc thực hiện các cơ chế, chính sách cải thiện môi trường đầu tư kinh doanh, tháo gỡ khó "
    "khăn cho doanh nghiệp"
)
TOPIC = "Chậm giải ngân vốn hỗ trợ doanh nghiệp nhỏ và vừa"


def plan() -> Plan:
    """Return the council with an item of questioning and a second head of department."""
    made = council(demonstration=False)
    items = tuple(
        replace(item, kind=ItemKind.QUESTIONING) if item.id == ITEM else item for item in made.items
    )
    second = Person(id=OTHER, name="Nguyễn Thị Phương Thảo Nguyên", roles=(Role.INVITEE,))
    return replace(made, items=items, people=(*made.people, second))


def group(meeting: Meeting) -> str:
    return next(iter(meeting.questioning.groups))


PREPARED = (
    (
        CLERK,
        ListOfficeHolder(person=INVITEE, office="Giám đốc", body="Sở Kế hoạch và Đầu tư"),
    ),
    (
        CLERK,
        ListOfficeHolder(person=OTHER, office="Giám đốc", body="Sở Nông nghiệp và Môi trường"),
    ),
    (CLERK, ProposeGroup(title=TITLE, respondents=(INVITEE, OTHER), item=ITEM)),
    (HA, AskInWriting(to=INVITEE, topic=TOPIC, text="Đề nghị cho biết trách nhiệm và thời hạn?")),
    OPENED,
    present(*DELEGATES[:80], INVITEE, OTHER),
    (CHAIR, lambda meeting: AdoptGroups(groups=(group(meeting),), decision="Biểu quyết")),
    (
        CLERK,
        lambda meeting: SortQuestion(
            question=next(iter(meeting.questioning.questions)), group=group(meeting)
        ),
    ),
    (CHAIR, StartItem(item=ITEM)),
    (CHAIR, OpenRegistration()),
)


class Round(Chamber):
    """The chamber with a tablet and a wall in the same browser."""

    async def page_of(
        self,
        person: str,
        path: str,
        size: tuple[int, int],
        *,
        door: Door = Door.SEAT,
        theme: str = "light",
        language: str = "vi",
    ) -> Page:
        view = ViewportSize(width=size[0], height=size[1])
        context = await self.browser.new_context(viewport=view, reduced_motion="reduce")
        self._closing.push_async_callback(context.close)
        cookies = self.hub.cookies(person, door, f"{person}{path}{size}{theme}{language}")
        url = self.wire.url
        await context.add_cookies([{"name": k, "value": v, "url": url} for k, v in cookies.items()])
        chosen = f"localStorage['nghitruong.theme']='{theme}';"
        await context.add_init_script(chosen + f"localStorage['nghitruong.language']='{language}'")
        page = await context.new_page()
        page.set_default_timeout(PATIENCE_MS)
        await page.goto(f"{url}/{path}")
        return page

    async def tablet(self, person: str = HA, **more: object) -> Tablet:
        size = more.pop("size", LANDSCAPE)
        page = await self.page_of(person, "tablet", size, **more)  # type: ignore[arg-type]
        await page.wait_for_selector(".page:not(.under) .edge")
        return Tablet(page)

    async def wall(self) -> Page:
        page = await self.page_of(TECHNICIAN, "display", (1920, 1080), door=Door.DESK)
        await page.wait_for_selector('.w-wall[data-scene="questioning"], .w-wall')
        return page


@pytest_asyncio.fixture(loop_scope="session")
async def hall(hub: Hub, browser: Browser) -> AsyncIterator[Round]:
    ARTEFACTS.mkdir(parents=True, exist_ok=True)
    async with AsyncExitStack() as closing:
        yield Round(hub, browser, closing)
