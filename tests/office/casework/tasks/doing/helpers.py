"""What `test_links.py` shares with other tests."""

import re

import pytest
from msgspec.structs import replace

from hub.auth.service import DAY
from office.casework.tasks.doing.mail import MAIL_AGAIN
from office.council.units.addresses import remember_address
from office.kit.jobs import Job
from office.kit.rights.bodies import Body
from tests.office.kit.notices.helpers import ADDRESS, MailServer

POWER = Body("Công ty Điện lực")


@pytest.fixture
def smtp(shop):
    with shop.change() as tx:
        remember_address(tx, POWER.body, ADDRESS)
    with MailServer() as server:
        yield server


def deliver(shop, smtp, days: int = 0) -> list[str]:
    settings = replace(smtp.settings, origins=(shop.house.origin,), tls=False)
    blank = {"id": 0, "args": {}, "owner": None, "done": 0, "progress": lambda *_: None}
    now = shop.house.now + days * DAY
    MAIL_AGAIN.run(Job(**blank, now=now, office=shop.house.office, settings=settings))
    return [one.get_content() for one in smtp.mails]


def link_in(words: str) -> str:
    return re.search(r"/task/[\w-]{43}", words)[0]
