"""Checks the office's file store in the background, so that no health check waits for it."""

import asyncio
import logging
from threading import Thread

from db.engine import OFFICE_FILE, read_only_engine
from hub.settings import Settings
from office.kit.files.availability import is_available
from office.kit.files.store import Store, open_store

INTERVAL = 5.0  # seconds; a check that takes longer has failed
log = logging.getLogger(__name__)


class StoreHealth:
    def __init__(self, settings: Settings) -> None:
        self._settings = settings
        self.available = True

    async def run(self) -> None:
        settings = self._settings
        if settings.database_url and not (settings.s3_bucket or settings.files_at):
            return  # the files are in the database, which has its own check
        store = open_store(settings)
        while True:
            # A daemon, and one at a time: a call to a dead network share may never return.
            check = Thread(target=self._check, args=(store,), name="file store", daemon=True)
            check.start()
            await asyncio.sleep(INTERVAL)
            while check.is_alive():
                self._report(available=False)
                await asyncio.sleep(INTERVAL)

    def _check(self, store: Store) -> None:
        office = read_only_engine(self._settings.data_dir, self._settings.database_url, OFFICE_FILE)
        self._report(available=is_available(store, office))
        office.dispose()

    def _report(self, *, available: bool) -> None:
        if available != self.available:
            log.warning("the file store is %s", "available again" if available else "unavailable")
        self.available = available
