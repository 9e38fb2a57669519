"""Guests are typed in or imported, and found by those whose guests they are."""

import pytest

from office.sessions.guests.tables import guests
from tests.hub.auth.hall import SON

NEW, IMPORT = "/office/guests/new", "/office/guests/import"


@pytest.mark.both_databases
def test_a_committee_finds_its_own_guests_and_the_office_all(backoffice):
    (member,), clerk = backoffice.committee(SON), backoffice.clerk
    for visitor, name in ((member, "Lê Văn Ân"), (clerk, "Lê Thị Hoa")):
        visitor.open(NEW)
        visitor.fill_in(NEW, name=name, body="Sở Y tế")
    for page in ("/office/guests?q=y+te", "/office/search?q=y+te"):
        assert "Lê Văn Ân" in member.open(page).text
        assert "Lê Thị Hoa" not in member.page
        assert "Lê Văn Ân" in clerk.open(page).text


def test_a_list_with_an_office_s_own_headings_is_imported(backoffice):
    clerk, file = backoffice.clerk, "Họ tên;Đơn vị;SĐT\nLê Văn Ân;Sở Y tế;0912.345.678".encode()
    clerk.open(IMPORT)
    clerk.fill_in(clerk.follow(clerk.hand_in(IMPORT, "khach.csv", file)))
    assert backoffice.rows(guests, "body", "phone", "reply") == [("Sở Y tế", "0912345678", "open")]
