"""A Standing Committee of four and a committee of three, and what their people do on the pages."""

from datetime import date, timedelta

from hub.auth import accounts
from hub.auth.service import Door
from hub.clock import localtime
from hub.meeting.people import Role
from office.kit.changes import change
from office.kit.derived_columns import derived_values
from office.kit.rights.tables import post, unit
from tests.hub.auth.hall import CLERK, HA, SON, THE_HUB

LAN, NAM, TAM = "NA003", "NA004", "NA005"
NAMES = {LAN: "Võ Thị Lan", NAM: "Đỗ Văn Nam", TAM: "Bùi Thanh Tâm"}
UNITS = (
    ("standing", "Thường trực HĐND", "Chủ tịch", (HA, SON, LAN, NAM)),
    ("committee", "Ban Pháp chế", "Trưởng Ban", (LAN, SON, TAM)),
)
PDF = b"%PDF-1.4\n1 0 obj<<>>endobj\ntrailer<<>>\n%%EOF\n"
NEW = "/office/decisions/new"


class Bodies:
    def __init__(self, house):
        self.house = house
        new = [accounts.NewAccount(person=id, name=name) for id, name in NAMES.items()]
        accounts.enrol(house.doors, new, THE_HUB, house.now)
        house.roles |= dict.fromkeys(NAMES, frozenset({Role.DELEGATE}))
        with change(house.office, THE_HUB, house.now) as tx:
            for kind, name, title, (head, *members) in UNITS:
                row = {"kind": kind, "name": name, "first_day": None}
                held = {"unit": tx.insert(unit, **row, **derived_values(unit, row))}
                held["first_day"] = date(2020, 1, 1)
                tx.insert(post, person=head, rank="head", title=title, **held)
                for person in members:
                    tx.insert(post, person=person, rank="member", title="Ủy viên", **held)
        self.clerk = house.clerk

    def days_later(self, days):
        self.house.later(days * 86_400)
        self.clerk = self.house.signed_in(CLERK, Door.DESK)

    def day(self, ahead):
        return f"{localtime(self.house.now) + timedelta(days=ahead):%d/%m/%Y}"

    def phone(self, person):
        return self.house.signed_in(person, Door.SEAT)

    def draft(self, visitor=None, new=NEW, **typed):
        visitor = visitor or self.clerk
        visitor.open(new)
        typed = {"question": "Góp ý dự thảo Luật Đất đai", "day": self.day(3)} | typed
        return visitor.follow(visitor.fill_in(new, **typed))

    def sent(self, **typed):
        path = self.draft(**typed)
        assert step(self.clerk, path, "send").status_code == 303
        return path

    def vote(self, path, person, choice, **typed):
        phone = self.phone(person)
        phone.follow(step(phone, own(path), "ballot", choice=choice, **typed))
        return phone


def own(path):
    return path.replace("/office/", "/my/")


def step(visitor, path, name, **typed):
    visitor.open(path)
    return visitor.fill_in(f"{path}/{name}", **typed)


def without_button(visitor, path, name, **typed):
    """Send a step that the page does not offer, as a page left open would."""
    visitor.open("/account")
    token = visitor.page.partition('name="token" value="')[2].partition('"')[0]
    assert token
    data, headers = {"token": token, **typed}, {"origin": visitor.origin}
    return visitor.browser.post(f"{path}/{name}", data=data, headers=headers)


def said(visitor, path):
    assert visitor.open(path).status_code == 200
    return visitor.text()
