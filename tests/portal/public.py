"""The real portal on a free port, with the office and the clock of a `Street`."""

import socket
from itertools import count
from threading import Thread

import uvicorn
from msgspec.structs import replace

from bench.portal_proof import solved
from office.casework.feedback import switches
from portal.application import application
from portal.kit.portal import Portal
from tests.hub.web.guests import SECONDS, Server
from tests.office.casework.feedback.street import Street
from tests.office.secretariat import Visitor

LITTLE_WORK = 6


class Public:
    """Reports are switched on. The cache's clock leaps, so every page is drawn anew."""

    def __init__(self, street: Street) -> None:
        self.street = street
        listening = socket.create_server(("127.0.0.1", 0))
        self.origin = f"http://localhost:{listening.getsockname()[1]}"
        self._guests: list[Visitor] = []
        street.house.set(portal_origin=self.origin, portal_work_bits=LITTLE_WORK)
        self.switch(takes_reports=True)
        self.rebuilt()
        config = uvicorn.Config(self, lifespan="off", log_config=None, ws="none")
        self._server = Server(config)
        self._thread = Thread(target=self._server.run, args=([listening],))
        self._thread.start()
        assert self._server.ready.wait(SECONDS)

    async def __call__(self, scope, receive, send) -> None:
        await self.app(scope, receive, send)

    def rebuilt(self, seconds=None, **settings: object) -> None:
        """Go on with other settings and fresh limits; `seconds` is the cache's clock."""
        house = self.street.house
        changed = replace(house.doors.settings, **settings)
        leaping = count(step=10**6).__next__
        self.portal = Portal(house.office, changed, lambda: house.now, seconds or leaping)
        self.app = application(self.portal)

    def switch(self, **values: object) -> None:
        with self.street.change() as tx:
            switches.save(tx, replace(switches.read(tx.connection), **values))

    def guest(self) -> Visitor:
        self._guests.append(Visitor(self.origin))
        return self._guests[-1]

    def proof(self, key: str) -> str:
        return solved(key, self.portal.settings.portal_work_bits)

    def close(self) -> None:
        for guest in self._guests:
            guest.browser.close()
        self._server.should_exit = True
        self._thread.join(SECONDS)
        self.app.close()
