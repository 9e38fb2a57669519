"""The page of the delegates' addresses."""

from tests.office.papers.registers.desk import read
from tests.office.sessions.members.council import SIX, council, give_addresses

PAGE = "/office/roster/contacts"


def test_an_empty_roster_is_not_said_to_have_addresses(backoffice):
    assert "Mọi đại biểu đều có" not in read(backoffice.clerk, PAGE)


def test_everybody_has_an_address_only_until_one_is_cleared(office):
    clerk, path = office.opens(council()).visitor("C1"), f"{PAGE}?session=1"
    with office.tables() as engine:
        give_addresses(engine, *SIX)
    assert "Every delegate has an e-mail address" in read(clerk, path)
    clerk.follow(clerk.fill_in(path, **{"to:A1": ""}))
    assert "Every delegate has" not in clerk.text()
