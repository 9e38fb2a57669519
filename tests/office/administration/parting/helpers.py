"""What `test_parting.py` shares with other tests."""

from datetime import date

from msgspec.structs import replace

from office.council.roster.contacts import Contact, save_contacts
from office.council.roster.operations import add_delegate, begin_term
from office.council.roster.rules import Delegate, Position, with_role
from office.kit.changes import change
from tests.hub.auth.hall import THE_HUB

PART, PARTING = "/office/people/A5/part", "/office/partings/1"
FIRST, SECOND = date(2016, 7, 1), date(2021, 7, 1)
GROUP = (Position("group", "Tổ 1", "Tổ viên"),)


def enter_two_terms(engine, people=("A1", "A4", "A5")):
    with change(engine, THE_HUB, 1) as tx:
        for name, day, born in (("I", FIRST, "1963-02-01"), ("II", SECOND, "1994-02-01")):
            term = begin_term(tx, name, "", day)
            for person in people:
                delegate = Delegate(person=person, name=f"Nguyễn Văn {person}", positions=GROUP)
                delegate = with_role(delegate, "chair" if person == "A1" else "delegate", {})
                add_delegate(tx, term, day, replace(delegate, born=born))
        save_contacts(tx, {"A5": Contact("binh@example.org", "0912345678")}, "vi")
