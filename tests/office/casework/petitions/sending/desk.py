"""A new installation with a clerk, a department that has an account, and classified petitions."""

from datetime import date, timedelta

from sqlalchemy import select

from hub.auth.service import Door
from hub.clock import localtime
from office.casework.petitions import store
from office.casework.petitions.sending.batches import PATH, Kind
from office.casework.petitions.sending.operations import note_letter
from office.kit.changes import change
from office.kit.derived_columns import derived_values
from office.kit.rights.tables import post, unit
from office.papers.outgoing import operations
from office.papers.outgoing.series import next_number
from office.papers.outgoing.tables import outgoing
from tests.hub.auth.hall import SON, THE_HUB
from tests.office.backoffice import BackOffice

HEALTH, ROADS = "Sở Y tế", "Sở Xây dựng"


class Desk:
    def __init__(self, house: BackOffice) -> None:
        self.house, self.clerk, self.today = house, house.clerk, localtime(house.now).date()
        with self.change() as tx:
            row = {"kind": "department", "name": HEALTH, "first_day": None}
            self.health = tx.insert(unit, **row, **derived_values(unit, row))
            held = {"rank": "member", "title": "", "first_day": date(2020, 1, 1)}
            tx.insert(post, unit=self.health, person=SON, **held)

    def change(self):
        return change(self.house.office, THE_HUB, self.house.now)

    def official(self):
        return self.house.signed_in(SON, Door.DESK)

    def add(self, text: str, body: str = HEALTH, **more) -> int:
        whose = {"body": body, "unit": self.health if body == HEALTH else None}
        values = {"state": "classified", "level": "province", "place": "xã Ưu Lộc"} | whose | more
        with self.change() as tx:
            received = self.today - timedelta(days=9)
            return store.add(tx, text=text, received=received, source="counter", **values)

    def amend(self, petition: int, **values) -> None:
        with self.change() as tx:
            store.amend(tx, petition, **values)

    def read(self, petition: int, *columns: str) -> tuple:
        with self.house.office.connect() as connection:
            row = store.load_petition(connection, petition)
        return tuple(getattr(row, name) for name in columns)

    def submit(self, petition: int, kind: str = "transfer", **fields) -> int:
        """Submit a body's letter as it is proposed, and return its id in the register."""
        self.clerk.open(path := f"{PATH}/new/{kind}/{petition}")
        self.clerk.follow(self.clerk.fill_in(path, **fields))
        return max(self.house.rows(outgoing, "id"))[0]

    def issue(self, paper: int) -> None:
        """Number and issue a submitted letter; its own PDF stands for the scan."""
        with self.change() as tx:
            row = tx.connection.execute(select(outgoing).filter_by(id=paper)).one()
            operations.number_on_paper(
                tx, paper, next_number(tx.connection, row.series, self.today)
            )
            operations.issue_scan(tx, paper, row.pdf)

    def send(self, *petitions: int) -> int:
        """Send by a letter that has no file, which saves typesetting one."""
        with self.change() as tx:
            paper = operations.enter(tx, {"series": "transfer", "title": "kiến nghị"}, "thuky")
            rows = [store.load_petition(tx.connection, one) for one in petitions]
            note_letter(tx, paper, Kind.TRANSFER, rows)
            operations.issue(tx, paper, next_number(tx.connection, "transfer", self.today), None)
        return paper
