"""Mail that finally fails is on Today, and every try at one mail has the same Message-ID."""

import re

import pytest
from sqlalchemy import event

from db.engine import write
from hub.auth.service import DAY
from office.kit.jobs import Outcome
from office.kit.notices.failures import MAIL_KINDS, note_failure
from office.kit.notices.tables import failed_mails
from office.kit.registry import implementations_of
from office.tasks import operations
from office.tasks.doing.tables import keys
from tests.office.kit.notices.test_mail import ADDRESS
from tests.office.tasks.conftest import shop
from tests.office.tasks.doing.test_links import POWER, deliver, smtp

__all__ = ["shop", "smtp"]
UNKNOWN = f"550 5.1.1 <{ADDRESS}>: User unknown"
LINE = f"Thư về nhiệm vụ NV-0001 không đến được {POWER.body} ({ADDRESS})"


def today(visitor) -> str:
    return visitor.open("/office").text


def kinds():
    return [kind for declared in implementations_of(MAIL_KINDS) for kind in declared()]


@pytest.mark.slow
@pytest.mark.both_databases
def test_a_refused_mail_is_on_today_until_it_is_resent_dismissed_or_needless(shop, smtp):
    task, clerk = shop.give(lead=POWER), shop.house.clerk
    page = f"/office/tasks/{task}/link"

    def send(answer: str) -> None:
        clerk.open(page)
        clerk.follow(clerk.fill_in(f"{page}?mail", address=ADDRESS))
        assert LINE not in today(clerk)
        smtp.answer = answer
        deliver(shop, smtp)

    smtp.answer = UNKNOWN
    smtp.start()
    deliver(shop, smtp)
    assert LINE in today(clerk)
    dismiss = re.search(r'action="(/office/notices/undelivered[^"]+)', clerk.page)[1]
    assert "Đang mở" not in clerk.open(page).text
    official = shop.official()
    assert LINE not in today(official)
    official.open("/office/notices/settings")
    official.page = official.page.replace('action="/office/notices/settings', f'action="{dismiss}')
    assert official.send(dismiss).status_code == 303
    assert LINE in today(clerk)
    clerk.follow(clerk.fill_in(dismiss))
    assert LINE not in today(clerk)
    send("451 Try later")
    assert LINE not in today(clerk)
    deliver(shop, smtp, 31)
    assert LINE in today(clerk)
    send(UNKNOWN)
    assert LINE in today(clerk)
    with shop.change() as tx:
        operations.reassign(tx, task, shop.roads)
    deliver(shop, smtp)  # it never knew the task, so it need not hear that this has moved
    assert LINE not in today(clerk)


@pytest.mark.slow
@pytest.mark.both_databases
def test_today_asks_all_kinds_of_mail_in_one_query(shop):
    clerk, office, asked = shop.house.clerk, shop.house.office, []
    with write(office) as connection:
        for kind in kinds():
            note_failure(connection, kind.name, 1, Outcome("refused"), shop.house.now)
    event.listen(office, "before_cursor_execute", lambda *args: asked.append(args[2]))
    assert 'role="alert"' not in today(clerk)
    _, of_kinds = (query for query in asked if failed_mails.name in query)
    assert of_kinds.count("FROM failed_mail") == len(kinds())


@pytest.mark.slow
@pytest.mark.parametrize("office_url", ["sqlite"], indirect=True)
def test_a_mail_keeps_its_message_id_across_tries(shop, smtp):
    ids = []

    async def receive(server, session, envelope):
        ids.append(re.search(rb"Message-ID: (\S+)", envelope.content)[1])
        return "451 Try later"

    smtp.handle_DATA = receive
    smtp.start()
    shop.give(lead=POWER)
    shop.give(lead=POWER)
    deliver(shop, smtp)
    deliver(shop, smtp, 1)
    assert ids[:2] == ids[2:]
    assert len(set(ids)) == 2


@pytest.mark.slow
def test_a_link_lasts_while_its_work_is_open_and_its_page_says_so(shop):
    task, clerk, stranger = shop.give(lead=POWER), shop.house.clerk, shop.house.guest()
    clerk.open(page := f"/office/tasks/{task}/link")
    clerk.fill_in(f"{page}?copy")
    link = re.search(r"/task/[\w-]{43}", clerk.page)[0]
    with write(shop.house.office) as connection:
        connection.execute(keys.update().values(expires_at=shop.house.now - DAY))
    clerk.open(page)
    clerk.fill_in(f"{page}?copy")  # a new key does not end the old one
    with write(shop.house.office) as connection:
        connection.execute(keys.update().values(expires_at=shop.house.now - DAY))

    def state() -> tuple[int, bool]:
        return stranger.open(link).status_code, "Đang mở" in clerk.open(page).text

    assert state() == (200, True)
    shop.judge(shop.report(task, body=POWER))
    assert state() == (400, False)
