"""What a slice registers is what is served, guarded and linked."""

from pathlib import Path

import pytest

from hub.auth.doors import Door
from hub.web.pages import ANYBODY, PageTable
from office.kit.registry import KIT, slices
from office.kit.slice import Page
from office.pages import page_table, routes_of
from office.slices import SLICES
from tests.hub.auth.hall import ADMIN
from tests.hub.web.guests import House


def test_every_slice_in_the_folders_is_listed_once() -> None:
    folders = {file.parent for file in KIT.parent.rglob("slice.py")} - {KIT}
    names = (".".join(folder.relative_to(KIT.parents[1]).parts) for folder in folders)
    assert sorted(names) == sorted(SLICES)


def test_every_entry_leads_to_a_page() -> None:
    paths = {entry.path for one in slices() for entry in one.entries}
    assert paths - page_table().rules.keys() == set()


def test_no_page_can_be_registered_over_another() -> None:
    with pytest.raises(ValueError, match="/desk"):
        PageTable([("/desk", ANYBODY, ())])


def test_a_method_that_a_page_lacks_does_not_reach_the_next_that_fits(tmp_path: Path) -> None:
    pages = [
        Page("/office/import/{upload}", ANYBODY, get=lambda ask: ask.go("/")),
        Page("/office/import/template", ANYBODY, post=lambda ask: ask.go("/")),
    ]
    house = House(tmp_path)
    try:
        house.app.router.routes[:0] = routes_of(pages)
        guest = house.signed_in(ADMIN, Door.DESK)
        assert guest.open("/office/import/1").status_code == 303
        assert guest.open("/office/import/template").status_code == 405
    finally:
        house.close()
