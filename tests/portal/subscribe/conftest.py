"""A portal with a mail server, and a worker that goes by the test's clock."""

import re
from datetime import datetime, time, timedelta
from email import message_from_bytes, policy

import pytest
from msgspec.structs import force_setattr

from hub.auth.service import DAY, MINUTE, Door
from hub.meeting.base import SECOND
from hub.meeting.rules.day_count import HALL_ZONE
from office.kit.jobs import queue
from office.kit.jobs.tables import jobs as job_rows
from office.kit.jobs.worker import Worker
from office.kit.zalo.outbox import SEND as SEND_ZALO
from office.public.news.public import NEWS, Article
from office.public.publishing import editions
from office.public.subscriptions import jobs
from tests.hub.auth.hall import CLERK
from tests.office.kit.notices.helpers import ADDRESS, MailServer
from tests.office.kit.zalo.conftest import zalo
from tests.portal.sending import send_form

__all__ = ["zalo"]
KINDS = [jobs.INVITE, jobs.SEND, jobs.CLEAN_UP, SEND_ZALO]
NOTICES = "/subscribe?kind=topic&key=notices"


class Mailboxes(MailServer):
    """Takes any recipient. `meanwhile` runs once, while a mail is being handed over."""

    meanwhile = None

    async def handle_DATA(self, server, session, envelope) -> str:
        if self.answer.startswith("250"):
            self.mails.append(message_from_bytes(envelope.content, policy=policy.default))
        meanwhile, self.meanwhile = self.meanwhile, None
        if meanwhile:
            meanwhile()
        return self.answer


class Readers:
    """It is 08:00 tomorrow when a test begins."""

    def __init__(self, public, smtp: Mailboxes) -> None:
        self.public, self.smtp = public, smtp
        self.street, self.house = public.street, public.street.house
        morning = datetime.combine(self.street.today + timedelta(1), time(8), HALL_ZONE)
        self.house.now = int(morning.timestamp()) * SECOND
        self.street.pass_days(0)
        self.citizen = public.guest()
        self._articles = 0
        names = ("smtp_host", "smtp_port", "smtp_security", "smtp_from")
        self.configure(**{name: getattr(smtp.settings, name) for name in names})
        with self.street.change() as tx:
            queue.schedule(tx.connection, KINDS, self.house.now)

    def configure(self, **settings) -> None:
        self.house.set(**settings)
        for name, value in settings.items():  # the pages keep their first settings object
            force_setattr(self.house.site.auth.settings, name, value)
        self.public.rebuilt(portal_plain_reports_hour=100)

    def clerk(self):
        return self.house.signed_in(CLERK, Door.DESK)

    def work(self, days=0, minutes=0) -> list[str]:
        """Let time pass, run what is due, and return the texts of the mails that were sent."""
        self.house.now += days * DAY + minutes * MINUTE
        self.street.pass_days(0)
        before = len(self.smtp.mails)
        Worker(self.house.office, self.house.doors.settings, KINDS).run_due()
        assert not [it for (it,) in self.house.rows(job_rows, "outcome") if it]
        return [mail.get_content() for mail in self.smtp.mails[before:]]

    def ask(self, page=NOTICES, address=ADDRESS, **fields):
        self.citizen.open(page)
        return send_form(self.citizen, page, address=address, **fields)

    def confirm(self, link: str) -> str:
        ticked = re.findall(r'name="chosen" value="(\d+)" checked', self.citizen.open(link).text)
        self.citizen.follow(send_form(self.citizen, link, confirm="yes", chosen=ticked))
        return link

    def follow(self, page=NOTICES, address=ADDRESS, **fields) -> str:
        """Subscribe by e-mail and confirm. Return the subscriber's own page."""
        assert self.ask(page, address, **fields).status_code == 303, self.citizen.refusal()
        [invitation] = self.work()
        return self.confirm(own_link(invitation))

    def announce(self, title: str, category="notices", shows_at=0) -> str:
        self._articles += 1
        key = str(self._articles)
        words = {"title": title, "summary": "", "html": "", "text": ""}
        article = Article(kind=NEWS, slug=f"tin-{key}", category=category, **words)
        draft = editions.EditionDraft(title=title, day=self.street.today, content=article)
        with self.street.change() as tx:
            editions.publish(tx, NEWS, key, draft, shows_at)
        return key

    def withdraw(self, key: str) -> None:
        with self.street.change() as tx:
            editions.withdraw(tx, NEWS, key)


def own_link(mail: str) -> str:
    return re.findall(r"/subscribe/\d+-\w+", mail)[-1]


@pytest.fixture
def readers(public, monkeypatch):
    monkeypatch.setattr(queue, "queue_time", lambda _: public.street.house.now)
    with Mailboxes() as smtp:
        smtp.start()
        yield Readers(public, smtp)
