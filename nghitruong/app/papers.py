"""Write what issued papers ask for into the journals of their meetings."""

import asyncio
import logging
from threading import Event, Thread
from typing import TYPE_CHECKING

from sqlalchemy import select

from hub.web.users import Site

if TYPE_CHECKING:
    from office.papers.paperwork.journal_updates import JournalUpdater

log = logging.getLogger(__name__)

INTERVAL = 2.0


async def follow_papers(site: Site) -> None:
    """Work until cancelled, in a daemon thread: a slow office must not delay the hub's exit."""
    stopped = Event()
    try:
        Thread(target=_run, args=(site, stopped), name="papers", daemon=True).start()
        await asyncio.Event().wait()
    finally:
        stopped.set()


def _run(site: Site, stopped: Event) -> None:
    updater: JournalUpdater | None = None
    while not stopped.wait(INTERVAL):
        try:
            if _is_any_queued(site):
                updater = updater or load_updater(site)
                updater.run_once()
        except Exception as error:  # the office's database may be down
            log.warning("journals did not follow their papers: %s", type(error).__name__)
            stopped.wait(10 * INTERVAL)


def _is_any_queued(site: Site) -> bool:
    from office.papers.paperwork.tables import journal_updates  # a hub starts without the office

    with site.office.connect() as connection:
        return connection.scalar(select(journal_updates.c.paper).limit(1)) is not None


def load_updater(site: Site) -> JournalUpdater:
    from office.oversight.proceedings.amending import NOTES
    from office.papers.paperwork.journal_updates import JournalUpdater
    from office.planning.convening.amending import SESSION

    return JournalUpdater(site, (SESSION, NOTES))
