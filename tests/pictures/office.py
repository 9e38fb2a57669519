"""The office's modules with the demonstration's data, each as the person who works in it."""

import asyncio
import re
from typing import NamedTuple

from playwright.async_api import Error

from hub.auth.service import Door
from nghitruong.demo.office.units import OFFICIAL
from nghitruong.demo.web.tasks import TASKS, first_draft
from tests.office.sessions.documents.papers import papers_in
from tests.pictures import papers, sitting
from tests.pictures.council import ADMINISTRATOR, CHAIR, CLERK
from tests.pictures.papers import LOADED, wait_for_demo_data

tell = sitting.tell


class Picture(NamedTuple):
    """A page. With `row`, the page of the first row in that list, plus `suffix`."""

    path: str
    user: str = CLERK
    row: str = ""
    suffix: str = ""
    wait_for: str = "body"  # a selector, where a script fills the page


PICTURES = {
    "archive": Picture("{session}/archive"),
    "calendar": Picture("/office/calendar"),
    "centre": Picture("/office/centre"),
    "centre-wall": Picture("/office/centre/wall"),
    "council": Picture("/office/council"),
    "delegation": Picture("/office/delegation"),
    "escalation": Picture("/office/tasks/escalation"),
    "exchange": Picture("/office/exchange"),
    "feedback": Picture("/office/feedback/screen"),
    "feedback-counter": Picture("/office/feedback/counter", wait_for="#qr"),
    "feedback-setup": Picture("/office/feedback/settings"),
    "giving-tasks": Picture("/office/tasks/new"),
    "hidden-content": Picture("/office/documents/versions/{version}/public-copy"),
    "invitations": Picture("/office/meetings/new"),
    "kpi": Picture("/office/kpi"),
    "ledger": Picture("/office/ledger"),
    "letters": Picture("/office/letters"),
    "meeting-papers": Picture("/office/meetings/{meeting}"),
    "petition-report": Picture("/office/petitions/report"),
    "library": Picture("/office/library"),
    "petitions": Picture("/office/petitions"),
    "portal-results": Picture("/office/publishing"),
    "publishing": Picture("{session}/publishing"),
    "resolution-life": Picture("/office/library", row="/office/library"),
    "roster": Picture("/office/roster"),
    "rules": Picture("/office/bodies/council"),
    "supervision": Picture("/office/supervision"),
    "tasks": Picture("/office/tasks/board?all=1"),
    "voter-meetings": Picture("/office/voter-meetings"),
    "word": Picture("/office/papers/supervision/5:plan"),
    "signing": Picture("{sign}", CHAIR),
    "doing-tasks": Picture("/office/work", OFFICIAL.person, "/office/work"),
    "feedback-answering": Picture("/office/cases", OFFICIAL.person, "/office/cases"),
    "petition-answers": Picture("{answer}", OFFICIAL.person),
    "administrator": Picture("/office/admin/settings/portal", ADMINISTRATOR),
    "backup": Picture("/office/admin/backups", ADMINISTRATOR),
    "connections": Picture("/office/admin/settings", ADMINISTRATOR),
    "health": Picture("/office/admin/health", ADMINISTRATOR),
    "merging-bodies": Picture("/office/units?q=Sở", ADMINISTRATOR, "/office/units", "/merge"),
    "signatures": Picture("/office/admin/authorities", ADMINISTRATOR),
    "staff-accounts": Picture("/office/people/VP01", ADMINISTRATOR),
}


async def play(studio):
    await wait_for_demo_data(studio.council.data)
    await asyncio.to_thread(studio.council.back_up)
    places = _places(studio.council)
    users = dict.fromkeys(picture.user for picture in PICTURES.values())
    screens = {user: await studio.screens(user, Door.DESK, "/office") for user in users}
    failures = []
    for name, picture in PICTURES.items():
        if name not in studio.wanted:
            continue
        try:
            await _open(screens[picture.user], picture, places)
            await studio.take(name, screens[picture.user])
        except (Error, RuntimeError) as error:  # the data takes minutes to make, so go on
            failures.append(f"{name}: {error}")
    try:
        await _portal(studio)
        await _link(studio, screens[CLERK], screens[OFFICIAL.person])
        await asyncio.gather(*(twins.close() for twins in screens.values()))
        await papers.play(studio)
    finally:
        assert not failures, "\n".join(failures)


def _places(council):
    with papers_in(council.data) as store, store.office.connect() as connection:
        pages = {name: task.find(connection) for name, task in TASKS.items()}
        version = first_draft(connection).id
    return pages | {"session": council.path, "version": version, "meeting": council.held_meeting}


async def _open(screens, picture, places):
    await screens.go(picture.path.format(**places))
    if picture.row:
        row = await _first_row(screens[0].page, picture.row)
        await screens.go(f"{picture.row}/{row}{picture.suffix}")
    await screens.each(lambda screen: screen.page.wait_for_function(f"() => {LOADED}"))
    await screens.each(lambda screen: screen.page.locator(picture.wait_for).wait_for())


async def _first_row(page, path):
    link = re.search(rf'href="{path}/(\d+)', await page.locator("main").inner_html())
    if link is None:
        raise RuntimeError(f"{page.url} lists nothing")
    return link[1]


async def _link(studio, clerks, officials):
    await officials.go("/office/work")
    path = f"/office/tasks/{await _first_row(officials[0].page, '/office/work')}/link"
    await clerks.go(path)
    await clerks[0].button("assignments.copy_link").first.click()
    link = await clerks[0].page.locator("textarea[readonly]").input_value()
    await clerks.go(path)
    await studio.take("assignments", clerks)
    outside = await studio.screens("", Door.DESK, link[link.index("/task/") :])
    await studio.take("guide-official", outside)


async def _portal(studio):
    address = studio.council.portal + "/choose?language={language}&back=/feedback"
    phones = await studio.screens("", Door.SEAT, address)
    await phones.each(lambda phone: phone.page.set_viewport_size({"width": 390, "height": 700}))
    await studio.take("feedback-reporting", phones)
