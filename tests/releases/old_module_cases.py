"""What `test_python_api.py` runs in a copy of the product that has the old modules installed."""

import re

import pytest

from office.guests.tables import guests
from tests.office.guests.test_guests import test_a_list_with_an_office_s_own_headings_is_imported
from tests.portal.conftest import backoffice, public, street

__all__ = [
    "backoffice",
    "public",
    "street",
    "test_a_list_with_an_office_s_own_headings_is_imported",
]


@pytest.fixture(scope="module", autouse=True)
def forked_readers():
    """Start the reader as the product does: a fork server would first compile the whole copy."""


def test_an_office_module_renders_writes_notifies_and_runs_a_job(backoffice):
    clerk = backoffice.clerk
    clerk.open("/office/guests/new")
    clerk.fill_in("/office/guests/new", name="Lê Văn Ân", body="Sở Y tế")
    assert 'href="/office/advice" class="entry"' in clerk.open("/office/incoming").text
    assert re.search(r"Lê Văn Ân\s+\(Sở Y tế\)", clerk.open("/office/advice").text)
    assert "Chưa chọn khách nào" in clerk.fill_in("/office/advice").text
    clerk.open("/office/advice")
    clerk.fill_in("/office/advice", guest="1")
    assert backoffice.rows(guests, "reply") == [("yes",)]
    backoffice.work()
    assert "Số khách: 1" in clerk.open("/office/jobs").text
    assert "Khách đã được xác nhận" in clerk.open("/office/notices").text
    assert clerk.open("/office/advice/names").text == "Lê Văn Ân"


def test_a_portal_part_renders_redirects_and_is_found(public):
    guest = public.guest().browser
    response = guest.post("/hours", data={"day": ["2", "4"]})
    assert "Ngày 2-4" in guest.get(response.headers["location"]).text
    assert 'href="/hours"' in guest.get("/search?q=gio+mo+cua").text
