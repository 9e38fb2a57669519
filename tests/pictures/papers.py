"""The same morning, without paper: the office's documents, a reader's tablet and the presenter."""

import asyncio
from pathlib import Path

from sqlalchemy import Engine, func, select

from hub.auth.service import Door
from office.kit.jobs.tables import ACTIVE, jobs
from office.sessions.documents.tables import renditions, versions
from tests.office.sessions.documents.papers import papers_in
from tests.pictures import sitting
from tests.pictures.council import CLERK, SECRETARY
from tests.pictures.studio import Screen, Studio

MAKING = 600  # seconds; the worker gives way to everything else on the machine
OFFICE = {
    "office-convening": "{session}/convening",
    "office-documents": "{session}/documents/items/i41",
    "office-compare": "/office/documents/compare/{version}",
    "office-intake": "{session}/documents/intake",
    "office-minutes": "{session}/minutes",
    "office-resolutions": "{session}/resolutions",
    "office-register": "/office/outgoing",
    "office-replay": "{session}/replay",
}
NOTE = {"vi": "Hỏi lại Sở Tài chính về nguồn vốn", "en": "Ask where the money comes from"}
LOADED = "[...document.images].every((one) => one.complete || one.loading === 'lazy')"


async def play(studio: Studio) -> None:
    """Look at the demonstration's documents from each side."""
    with papers_in(studio.council.data) as papers, papers.office.connect() as connection:
        version = connection.scalar(select(func.min(versions.c.id)).where(versions.c.number == 2))
    office = await studio.screens(CLERK, Door.DESK, "/office")
    for name, path in OFFICE.items():
        await office.go(path.format(session=studio.council.path, version=version))
        await studio.take(name, office)
    await office.close()
    await _reading(studio)
    await _presenting(studio)


async def wait_for_demo_data(data: Path) -> None:
    with papers_in(data) as papers:
        async with asyncio.timeout(MAKING):
            while _in_the_making(papers.office):  # noqa: ASYNC110 - another process makes them
                await asyncio.sleep(1)


def _in_the_making(office: Engine) -> bool:
    making = select(jobs.c.id).where(jobs.c.periodic.is_(None), jobs.c.state.in_(ACTIVE))
    making = making.where(jobs.c.kind != "notices.mail")  # it waits for the next morning
    working = select(renditions.c.id).filter_by(state="working")
    with office.connect() as connection:
        return connection.execute(making.union(working)).first() is not None


async def _reading(studio: Studio) -> None:
    tablets = await studio.screens(sitting.AT_TABLETS, Door.SEAT, "/tablet")
    await tablets.say("offline.all")
    await tablets.click(".rd-rows button")
    await tablets.show(".leaf img")
    await studio.take("tablet-reader", tablets)
    await tablets.each(_take_notes)
    await studio.take("tablet-notes", tablets)
    await tablets.each(lambda one: one.page.context.set_offline(True))
    await tablets.go("/tablet")
    await tablets.say("offline.title")
    await studio.take("tablet-offline", tablets)
    await tablets.close()


async def _take_notes(tablet: Screen) -> None:
    page = tablet.page
    await page.locator(".top .menu > button").click()
    await page.get_by_role("menuitem").first.click()
    await page.locator(".rd-side").wait_for()
    first, last = (page.locator("[data-word]", has_text=one).first for one in ("1.145", "190"))
    await first.evaluate("(word) => word.scrollIntoView({ block: 'center' })")
    await tablet.button("notebook.highlight").click()
    await first.hover(force=True)
    await page.mouse.down()
    await last.hover(force=True)
    await page.mouse.up()
    await tablet.button("notebook.write").click()
    await page.locator("textarea").fill(NOTE[tablet.language])
    await tablet.button("notebook.done").click()


async def _presenting(studio: Studio) -> None:
    desks = await studio.screens(SECRETARY, Door.DESK, "/desk")
    await desks.click(".pn.hall > button")
    await desks.each(lambda one: one.button("present.present").click())
    await desks[0].page.locator(".pr-choose li button").first.click()
    await desks.show(".pr-portion")
    await desks.show(".pr .w-printed")
    await desks.each(lambda one: one.page.wait_for_function(f"() => {LOADED}"))
    await studio.take("desk-presenting", desks)
