"""Run the health checks in the background."""

import asyncio
import logging
from threading import Event, Thread

from hub.web.users import Site

FIRST_SECONDS = 20.0
INTERVAL = 60.0
log = logging.getLogger(__name__)


async def monitor_health(site: Site) -> None:
    """Check until cancelled, in a daemon thread: a slow check must not delay the hub's exit."""
    stopped = Event()
    try:
        await asyncio.sleep(FIRST_SECONDS)
        Thread(target=_run, args=(site, stopped), name="health", daemon=True).start()
        await asyncio.Event().wait()
    finally:
        stopped.set()


def _run(site: Site, stopped: Event) -> None:
    from office.administration.admin.health.monitor import (
        HealthMonitor,  # not needed at the hub's start
    )

    monitor = HealthMonitor(site)
    while not stopped.is_set():
        try:
            monitor.poll()
        except Exception as error:  # the office's database may be what is broken
            log.warning("health problems were not recorded: %s", type(error).__name__)
        stopped.wait(INTERVAL)
