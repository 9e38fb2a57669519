"""What `test_views.py` shares with other tests."""

from datetime import date

from lxml.html import fromstring
from msgspec.structs import replace

from hub.auth import accounts
from hub.meeting.people import Role
from hub.meeting.rules.settings import Settings
from office.council.roster.operations import begin_term, save_list
from office.council.roster.rules import Delegate, with_role
from office.kit.changes import change
from office.kit.council.store import save
from tests.office.sessions.members.council import BY, council
from tests.support.days import day_ahead


def new_clerk(office, *roles):
    account = accounts.NewAccount(person="lan", name="Đỗ Thị Lan", standing=(Role.CLERK, *roles))
    accounts.add(office.hub.doors, account, BY, office.hub.clock.now())
    return office.visitor("lan")


def gold_link(visitor, path):
    return fromstring(visitor.open(path).text).xpath("//a[contains(@class, 'gold')]/@href")[0]


def opened(office):
    office.hub.environment["NGHITRUONG_LANGUAGE"] = "vi"
    return office.opens(replace(council(day_ahead(2)), settings=Settings(late_after_minutes=7)))


def add_term(office, first_day):
    day = date.fromisoformat(first_day)
    chair = with_role(Delegate(person="N1", name="Hà Văn Mới"), "chair", {})
    with office.tables() as engine, change(engine, BY, office.hub.clock.now()) as tx:
        save(tx, level="commune", name="Hội đồng nhân dân xã Tân Phú", venue="Nhà văn hóa")
        begin_term(tx, "I", "", date(2021, 7, 1))
        save_list(
            tx,
            begin_term(tx, "II", "", day),
            day,
            [chair, Delegate(person="A5", name="Nguyễn Văn A5")],
        )
