"""Which reminders come on which day, and how they reach a body."""

import re

import pytest
from msgspec.structs import replace

from db.engine import write
from hub.meeting.base import SECOND
from office.casework.assignments.reminders import REMIND, remind
from office.casework.tasks import extensions, operations
from office.casework.tasks.reminders import by_hand, days
from office.casework.tasks.reminders.record import reminders_of
from office.casework.tasks.reminders.reminders import REMINDERS
from office.casework.tasks.reminders.tables import reminded
from office.casework.tasks.rules import Status
from office.council.units.addresses import remember_address
from office.kit.jobs import Job
from office.kit.notices.tables import mailbox, notice
from office.kit.rights.bodies import Body
from office.kit.rights.tables import post
from tests.hub.auth.hall import SON
from tests.office.casework.tasks.reminders.helpers import live, moment
from tests.office.casework.tasks.workshop import DAY, ROADS_OFFICIAL, Workshop
from tests.office.council.deadlines.working_days import work_every_day
from tests.office.forms import filled
from tests.office.kit.notices.helpers import ADDRESS, MailServer


@pytest.fixture
def shop(shop):
    work_every_day(shop.house.office, shop.today)
    return shop


def next_of(shop: Workshop, task: int, day: int) -> int | None:
    with shop.house.office.connect() as connection:
        found = reminders_of(connection, task, shop.today + day * DAY)["next"]
    return found and (found - shop.today).days


@pytest.mark.slow
def test_each_step_comes_once_through_extension_reassignment_and_downtime(shop: Workshop) -> None:
    task = shop.give(days=20)
    assert next_of(shop, task, 0) == 5
    assert live(shop, 4, 5, 6, 13) == [5, 13]
    assert next_of(shop, task, 13) == 17
    shop.house.now = moment(shop, 14, 9)
    with shop.change() as tx:
        extensions.decide(
            tx, extensions.ask(tx, task, shop.today + 25 * DAY, "Mưa"), shop.today + 25 * DAY
        )
    assert live(shop, 14, 17, 18) == [18]  # the new deadline's 15th day before is past
    with shop.change() as tx:
        operations.reassign(tx, task, shop.roads)
    assert live(shop, 19, 35, 36, 40, 90) == [35, 40]  # three steps were missed, and one is told
    assert shop.notices(ROADS_OFFICIAL) == ["given", "late", "late"]
    assert shop.notices(SON).count("soon") == 3
    assert next_of(shop, task, 41) is None
    shop.house.now = moment(shop, 41)
    page = shop.house.clerk.open(f"/office/tasks/{task}").text
    assert "Nhắc trước hạn 15 ngày · Sở Y tế" in page
    assert "Nhắc quá hạn 10 ngày" in page


def test_a_wrong_clock_neither_silences_nor_repeats(shop: Workshop) -> None:
    task = shop.give(days=20)
    assert live(shop, 400) == [400]
    assert next_of(shop, task, 1) == 5
    assert live(shop, 5, 13, -900, 6, 13, 17) == [5, 13, 17]
    assert shop.house.rows(reminded, "step") == [(-15,), (-7,), (-3,)]


def test_who_has_reported_the_end_is_left_in_peace(shop: Workshop) -> None:
    task = shop.give(days=4)
    report = shop.report(task)
    assert live(shop, 1) == []
    shop.judge(report, accepted=False)
    assert live(shop, 2) == [2]


def test_the_days_reminders_wait_for_one_mail(shop: Workshop) -> None:
    for title in ("Một", "Hai", "Ba"):
        shop.give(title, days=1, given_on=shop.today - 30 * DAY)
    with shop.change() as tx:
        tx.insert(mailbox, person=SON, address="son@example.test", language="vi", muted="")
    with write(shop.house.office) as connection:
        remind(connection, REMINDERS, moment(shop, 0))
    waiting = [at for key, at in shop.house.rows(notice, "key", "mail_at") if "reminders" in key]
    assert len(waiting) == 3
    assert set(waiting) == {moment(shop, 0, 7) - 300 * SECOND}


@pytest.mark.slow
def test_the_office_sets_the_councils_days_and_a_head_their_own(shop: Workshop) -> None:
    shop.give(days=20)
    shop.give(days=20, lead=shop.roads)
    clerk, own = shop.house.clerk, f"{days.PATH}?unit={shop.health.unit}"
    clerk.open(days.PATH)
    assert clerk.fill_in(days.PATH, before="mười").status_code == 400
    assert "mười" in clerk.page
    clerk.follow(clerk.fill_in(days.PATH, before="10 ngày và 10", after=""))
    assert shop.official().open(days.PATH).status_code == 403
    with shop.change() as tx:
        tx.update(post, 1, rank="head")
    head = shop.official()
    assert head.open(f"{days.PATH}?unit={shop.roads.unit}").status_code == 404
    head.open(days.PATH)
    head.follow(head.fill_in(own, before="2"))
    head.follow(head.fill_in(own, before="2, 0"))
    assert live(shop, 5, 10, 18, 20, 21) == [10, 18, 20]
    assert shop.notices(SON).count("soon") == 2
    head.follow(head.fill_in(f"{own}&usual"))
    assert 'value="10"' in head.page


def test_by_hand_each_body_is_reminded_once_a_day(shop: Workshop) -> None:
    leads = shop.health, shop.roads, Body("Điện lực <b>"), shop.health
    ids = [str(shop.give(lead=lead)) for lead in leads]
    shop.judge(shop.report(int(ids[3])))
    clerk = shop.house.clerk
    clerk.open(days.PATH)
    token = {"token": filled(clerk.page, days.PATH)["token"]}

    def press(*chosen: str):
        data, headers = token | {"task": list(chosen)}, {"origin": clerk.origin}
        return clerk.browser.post(by_hand.PATH, data=data, headers=headers)

    assert press("x").status_code == 400
    press(*ids)
    clerk.follow(press(*ids, "999"))
    assert "Đã nhắc 2 trong 3 cơ quan" in clerk.page
    assert "Điện lực &lt;b&gt;" in clerk.page
    assert shop.house.rows(reminded, "task", "reached") == [(1, True), (2, True), (3, False)]
    assert shop.notices(SON).count("by_hand") == 1


@pytest.mark.both_databases
def test_a_body_with_links_only_gets_one_mail_even_if_the_server_is_away(shop: Workshop) -> None:
    power = Body("Công ty Điện lực")
    with shop.change() as tx:
        remember_address(tx, power.body, ADDRESS)
    *_, dropped = (shop.give(title, days=4, lead=power) for title in ("Một", "Hai", "Rút lại"))
    with MailServer() as smtp:
        settings = replace(smtp.settings, origins=(shop.house.origin,), tls=False)
        blank = {"id": 0, "args": {}, "owner": None, "done": 0, "progress": lambda *_: None}

        def run(day: int, hour: int) -> int:
            now = moment(shop, day, hour)
            REMIND.run(Job(**blank, now=now, office=shop.house.office, settings=settings))
            return len(smtp.mails)

        assert [run(1, 0), run(1, 7)] == [0, 0]
        with shop.change() as tx:
            operations.set_status(tx, dropped, Status.WITHDRAWN, "Nhầm")
        smtp.start()
        assert [run(1, 8), run(1, 9), run(2, 7), run(5, 0), run(5, 7)] == [1, 1, 1, 1, 2]
    first, second = (one.get_content() for one in smtp.mails)
    assert re.findall(r"Đến hạn .*: (\w+)", first) == ["Một", "Hai"]
    assert second.count("Quá hạn") == 2
    opened = [shop.house.guest().open(it) for it in re.findall(r"/task/[\w-]{43}", first)]
    assert [it.status_code for it in opened] == [200, 200]
