"""Serves a data folder's pages in this process, and runs its jobs only when asked."""

from contextlib import ExitStack, closing, contextmanager
from functools import cache

from lxml import html
from sqlalchemy import select
from starlette.testclient import TestClient

from db.engine import write
from hub.auth import sessions
from hub.auth.audit import ActingUser
from hub.auth.service import Door
from hub.settings import Settings
from nghitruong.app.application import Application
from nghitruong.app.asgi import ASGIApplication
from office.kit.changes import change
from office.kit.jobs.worker import Worker
from office.kit.registry import job_kinds
from office.papers.outgoing.tables import outgoing
from tests.hub.served import at
from tests.office.secretariat import Visitor
from tests.releases.duties import tick_duties

CLERK = "VP01"


class QuietApplication(Application):
    """Loads sessions and takes their commands, but starts no worker or monitor."""

    def _background_tasks(self):
        return (self.opened.run,)


class Office:
    def __init__(self, app, stack):
        self.app, self.office, self.settings = app, app.site.office, app.settings
        self._stack, self._asgi = stack, ASGIApplication(app, stop=lambda: None)
        self._loop = stack.enter_context(TestClient(self._asgi)).portal
        self.visitor = cache(self._sign_in)  # a second sign-in would end the first
        self.clerk = self.visitor(CLERK)

    @property
    def now(self):
        return self.app.clock.now()

    def _sign_in(self, person, door=Door.DESK):
        """Return somebody who is signed in, usually at a desk."""
        with write(self.app.engine) as connection:
            client = at(person, door)
            signed_in = sessions.create_session(
                connection, self.settings, person, door, client, self.now
            )
        visitor = Visitor(self.settings.public_origins[0])
        visitor.browser.close()
        cookies = {f"nt-{door}": signed_in.token}
        browser = TestClient(self._asgi, visitor.origin, cookies=cookies, follow_redirects=False)
        browser.portal = self._loop
        visitor.browser = self._stack.enter_context(closing(browser))
        return visitor

    def meeting(self, number):
        return self.app.site.sessions.meeting(number, patience=60)

    def change(self):
        return change(self.office, ActingUser(CLERK, ""), self.now)

    def work(self, *kinds):
        """Run the due jobs of these kinds."""
        Worker(self.office, self.settings, [job_kinds()[kind] for kind in kinds]).run_due()

    def paper(self, id):
        with self.office.connect() as connection:
            return connection.execute(select(outgoing).filter_by(id=id)).one()

    def read(self, path, reader=CLERK):
        """Return the words of a page, or of the page that it leads to."""
        answer = self.visitor(reader).browser.get(path, follow_redirects=True).raise_for_status()
        return " ".join(" ".join(html.fromstring(answer.text).itertext()).split())

    def send(self, page, action="", **fields):
        """Send a page's form as the clerk, and return the address that it leads to."""
        self.clerk.open(page).raise_for_status()
        answer = self.clerk.fill_in(action or page, **fields)
        assert answer.is_redirect, (page, self.clerk.text())
        return answer.headers["location"]


@contextmanager
def served(data, now=None):
    """Open and migrate a folder, and load its sessions so that no page has to wait for one."""
    with ExitStack() as stack:
        settings = Settings(data_dir=data, tls=False, media="off", files_spare_mb=0)
        app = stack.enter_context(closing(QuietApplication(settings)))
        if now:
            app.clock.set_to(now)
        tick_duties(app.engine)
        app.load()
        app.site.office.connect().close()
        office = Office(app, stack)
        for number in app.site.sessions.schedule().outlines:
            office.meeting(number)
        yield office
