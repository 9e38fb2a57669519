"""A small province: two communes, a forerunner of one, and a person in each unit."""

from datetime import date, timedelta

from hub.auth import accounts
from hub.auth.service import Door
from hub.clock import localtime
from office.casework.petitions import store
from office.casework.petitions.directory import Directory
from office.casework.petitions.tables import answers
from office.council.places.tables import communes
from office.kit.changes import change
from office.kit.derived_columns import derived_values
from office.kit.notices.tables import notice
from office.kit.rights.tables import post, unit
from tests.hub.auth.hall import THE_HUB

DAY = timedelta(days=1)
UNITS = {
    "ban": ("committee", "Ban Pháp chế"),
    "ban2": ("committee", "Ban Dân tộc"),
    "to1": ("group", "Tổ 1"),
    "so": ("department", "Sở Y tế"),
    "uuloc": ("commune", "UBND xã Ưu Lộc"),
    "khesen": ("commune", "UBND xã Khe Sến"),
}
OLD = {"last_day": date(2025, 6, 30), "group_name": ""}
COMMUNES = (
    {"name": "Ưu Lộc"},
    {"name": "Khe Sến", "group_name": ""},
    {"name": "Tân Hòa", "district": "Huyện Phong Trầm", "successor": 1, **OLD},
    {"name": "Tân Hòa", "district": "Huyện Nam Hòa", "successor": 2, **OLD},
)
ANSWER = "Sở đã cử 2 bác sĩ <b>. Sở sẽ nghiên cứu, tham mưu thêm."


class Province:
    def __init__(self, backoffice):
        self.house, self.today, self.units = backoffice, localtime(backoffice.now).date(), {}
        people = [accounts.NewAccount(person=it, name=f"Người {it}") for it in UNITS]
        accounts.enrol(backoffice.doors, people, THE_HUB, backoffice.now)
        with self.change() as tx:
            for person, (kind, name) in UNITS.items():
                row = {"kind": kind, "name": name, "first_day": None}
                self.units[person] = tx.insert(unit, **row, **derived_values(unit, row))
                self.appoint(tx, person, person)
            for one in COMMUNES:
                usual = {"kind": "commune", "district": "", "group_name": "Tổ 1", "first_day": None}
                tx.insert(communes, **usual | one, **derived_values(communes, usual | one))

    def change(self):
        return change(self.house.office, THE_HUB, self.house.now)

    def appoint(self, c, person, to):
        held = {"rank": "member", "title": "", "first_day": date(2020, 1, 1)}
        c.insert(post, unit=self.units[to], person=person, **held)

    def visitor(self, person):
        return self.house.signed_in(person, Door.DESK)

    def petition(self, place="Ưu Lộc", body="Sở Y tế", district="", answer=ANSWER, **more):
        """Add a petition that was answered two days early, unless `more` says otherwise."""
        with self.change() as tx:
            known, day = Directory(tx.connection), self.today - 40 * DAY
            row = {"text": f"Trạm y tế {place} thiếu bác sĩ.", "received": day, "source": "counter"}
            row |= known.place(place, day, district) | known.body(body)
            row |= {"committee": UNITS["ban"][1], "committee_unit": self.units["ban"]}
            row |= {"state": "answered", "due": self.today, "answered_on": self.today - 2 * DAY}
            made = store.add(tx, **row | more)
            if answer and more.get("state", "answered") == "answered":
                self.answer(tx, made, answer)
        return made

    def answer(self, c, petition, text):
        row, blank = (
            store.load_petition(c.connection, petition),
            {"claim_reason": "", "verdict": ""},
        )
        said = {"text": text, "claim": "resolved", "notation": "12/SYT", "state": "sent"}
        c.insert(answers, petition=petition, owner="so", body=row.body, **said, **blank)

    def of(self, petition, *columns):
        with self.house.office.connect() as connection:
            row = store.load_petition(connection, petition)
        return tuple(getattr(row, name) for name in columns)

    def notices(self):
        found = self.house.rows(notice, "person", "key")
        return sorted((person, key.removeprefix("evaluation.notice_")) for person, key in found)
