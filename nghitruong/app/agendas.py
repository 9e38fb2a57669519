"""Keep the open conclusions on the agendas of the bodies' planned meetings up to date."""

import asyncio
import logging
from threading import Event, Thread

from hub.web.users import Site

log = logging.getLogger(__name__)

INTERVAL = 3.0


async def update_agendas(site: Site) -> None:
    """Work until cancelled, in a daemon thread: a slow office must not delay the hub's exit."""
    stopped = Event()
    try:
        Thread(target=_run, args=(site, stopped), name="agendas", daemon=True).start()
        await asyncio.Event().wait()
    finally:
        stopped.set()


def _run(site: Site, stopped: Event) -> None:
    while not site.sessions.schedule().private:
        if stopped.wait(INTERVAL):
            return
    from office.oversight.proceedings.agenda import AgendaUpdater  # a hub starts without the office

    updater = AgendaUpdater(site)
    while not stopped.wait(INTERVAL):
        try:
            updater.poll()
        except Exception as error:  # the office's database may be down
            log.warning("agendas were not updated: %s", type(error).__name__)
            stopped.wait(10 * INTERVAL)
