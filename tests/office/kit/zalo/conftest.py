"""An office that is connected to a simulated Zalo."""

import re
from html import unescape

import pytest
from msgspec.structs import force_setattr

from db.engine import write
from hub.auth.service import MINUTE, Door
from hub.clock import machine_time
from nghitruong.demo.zalo import Zalo, serving
from office.administration.admin.zalo_views import PATH
from office.kit.connections.tables import connection_status
from office.kit.jobs import Job
from office.kit.zalo.consent import agree
from office.kit.zalo.outbox import SEND, send_to_citizen
from office.kit.zalo.tables import messages
from tests.hub.auth.hall import ADMIN


class ConnectedZalo(Zalo):
    """`faults` holds, by path, what answers the next call instead; it gets the real handler."""

    def __init__(self, house):
        super().__init__()
        self.house = house
        self.admin = house.signed_in(ADMIN, Door.DESK)
        self.faults = {}

    def respond(self, method, url, *rest):
        fault = self.faults.pop(url.partition("?")[0], lambda handle: handle())
        return fault(lambda: Zalo.respond(self, method, url, *rest))

    def configure(self, **settings):
        self.house.set(**settings)
        for name, value in settings.items():  # the pages keep their first settings object
            force_setattr(self.house.site.auth.settings, name, value)

    def grant_permission(self):
        url = re.search(r'href="(http://127.0.0.1[^"]+)"', self.admin.open(PATH).text)[1]
        page = self.admin.browser.get(unescape(url)).text
        return unescape(re.search('href="([^"]+)"', page)[1])

    def connect(self):
        self.admin.follow(self.admin.open(self.grant_permission()))

    def agree(self, recipient, phone="0912345678"):
        with write(self.house.office) as connection:
            agree(connection, self.house.doors.settings, recipient, phone, self.house.now)

    def queue(self, *digits):
        for digit in digits:
            self.agree(f"reader:{digit}", f"091234567{digit}")
            with write(self.house.office) as connection:
                assert send_to_citizen(connection, f"reader:{digit}", "/", "news")
                assert not send_to_citizen(connection, f"reader:{digit}", "/", "news")

    def run(self, minutes=0):
        """Run the job, and return the last digit of each number that has had a message."""
        now = machine_time() + minutes * MINUTE
        context = {"now": now, "office": self.house.office, "settings": self.house.doors.settings}
        SEND.run(Job(id=1, args={}, owner=None, done=0, progress=lambda *_: None, **context))
        return [int(message["phone"][-1]) for message in self.messages]

    @property
    def link(self):
        return self.messages[-1]["template_data"]["link"]

    @property
    def states(self):
        return [state for (state,) in self.house.rows(messages, "state")]

    @property
    def error(self):
        with self.house.office.connect() as connection:
            row = connection.execute(connection_status.select().filter_by(name="zalo")).one()
        return row.failing_since and row.error["reason"]


@pytest.fixture
def zalo(backoffice):
    simulator = ConnectedZalo(backoffice)
    with serving(simulator, 0.01) as settings:
        simulator.configure(**settings | {"zalo_api_url": settings["zalo_api_url"] + "/ "})
        simulator.connect()
        yield simulator
