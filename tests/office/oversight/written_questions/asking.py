"""A delegate, a clerk and a department, who sign in again whenever the clock has moved."""

from datetime import date

from hub.auth.service import Door
from office.council.roster.operations import add_delegate, begin_term
from office.council.roster.rules import Delegate
from tests.hub.auth.hall import CLERK, HA
from tests.office.casework.tasks.workshop import Workshop

OFFICE, OWN = "/office/written-questions", "/my/questions"
ASKED = {"body": "Sở Y tế", "topic": "Thiếu thuốc", "text": "Bao giờ <b>trạm có thuốc?"}


def send(visitor, path, status=303, **fields):
    assert visitor.open(path).status_code == 200
    assert visitor.fill_in(path, **fields).status_code == status, visitor.text()


def read(visitor, path):
    assert visitor.open(path).status_code == 200
    return visitor.text()


class Asking(Workshop):
    def __init__(self, house):
        super().__init__(house)
        with self.change() as tx:
            term = begin_term(tx, "XI", "2026-2031", date(2026, 4, 1))
            add_delegate(tx, term, term.first_day, Delegate(person=HA, name="Nguyễn Minh Kim Hà"))
        self.wait(0)

    def wait(self, days):
        self.house.later(days * 24 * 3600)
        self.house.clerk = self.clerk = self.house.signed_in(CLERK, Door.DESK)
        self.delegate = self.house.signed_in(HA, Door.SEAT)

    def ask(self, **fields):
        send(self.delegate, f"{OWN}/new", **ASKED | fields)
