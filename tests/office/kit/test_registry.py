"""What a slice registers is what is served, guarded and linked."""

import re
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

import pytest

from hub.auth.service import Door
from hub.web.access import ANYBODY, AccessTable
from hub.web.requests import PageRequest
from office.kit.hooks import Reach
from office.kit.registry import KIT, slices
from office.kit.search.sources import ListSearch
from office.kit.slice import Area, Entry, Page, Slice
from office.routes import build_routes, office_routes, page_table
from office.slices import SECRECY_SLICES, SLICES
from tests.hub.auth.hall import ADMIN
from tests.hub.web.guests import House
from tests.support.failures import expects_error


@pytest.fixture
def house(tmp_path: Path) -> Iterator[House]:
    with closing(House(tmp_path)) as made:
        yield made


def test_every_slice_in_the_folders_is_listed_once() -> None:
    folders = {file.parent for file in KIT.parent.rglob("slice.py")} - {KIT}
    names = (".".join(folder.relative_to(KIT.parents[1]).parts) for folder in folders)
    assert sorted(names) == sorted(SLICES)


def test_every_slice_with_a_secrecy_hook_is_in_secrecy_slices() -> None:
    for package, office_slice in zip(SLICES, slices(), strict=True):
        if any(entry.hook.reach is Reach.SECRECY for entry in office_slice.hooks):
            assert package in SECRECY_SLICES


def test_every_entry_leads_to_a_page() -> None:
    paths = {urlsplit(entry.path).path for one in slices() for entry in one.entries}
    assert paths - page_table().rules.keys() == set()


def test_no_page_can_be_registered_over_another() -> None:
    with pytest.raises(ValueError, match="/desk"):
        AccessTable([("/desk", ANYBODY, ())])


def test_a_method_that_a_page_lacks_does_not_reach_the_next_that_fits(house: House) -> None:
    pages = [
        Page("/office/import/{upload}", ANYBODY, get=lambda request: request.redirect("/")),
        Page("/office/import/template", ANYBODY, post=lambda request: request.redirect("/")),
    ]
    house.app.router.routes[:0] = build_routes(pages)
    guest = house.signed_in(ADMIN, Door.DESK)
    assert guest.open("/office/import/1").status_code == 303
    assert guest.open("/office/import/template").status_code == 405


@pytest.mark.slow
@expects_error("a count of the office could not be read")
def test_a_slice_that_cannot_read_its_tables_takes_no_other_with_it(
    house: House, bundled: None, monkeypatch: pytest.MonkeyPatch
) -> None:
    def read(request: PageRequest) -> Any:
        with request.site.office.connect() as connection:
            return connection.exec_driver_sql("SELECT * FROM lost").all()

    entry = Entry(Area.FOLLOW_UP, "doors.account", "/account", count=read)
    both = (Slice(entries=[entry], today=read, search=[ListSearch("", read)]), *slices())
    for module in ("home.today.views", "kit.search.views", "kit.navigation"):
        monkeypatch.setattr(f"office.{module}.active_slices", lambda: both)
    house.app.router.routes[:0] = office_routes()
    guest = house.signed_in(ADMIN, Door.DESK)
    guest.open("/office")
    assert re.search("Giám sát, đôn đốc.*có thể thiếu việc.*Lập kỳ họp đầu tiên", guest.text())
    assert guest.browser.get("/office/counts").json() == {"/office": 1}
    guest.open("/office/search?q=viec+hom+nay")
    assert re.search("1 kết quả.*kết quả có thể thiếu", guest.text())
