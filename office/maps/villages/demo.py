"""Three villages in each made-up commune."""

from __future__ import annotations

from typing import TYPE_CHECKING

from office.feedback.demo import HOME
from office.kit.changes import change
from office.kit.derived_columns import keys_of
from office.maps.tables import villages
from office.places.reading import gazetteer
from office.registers.demo import CLERK

if TYPE_CHECKING:
    from hub.web.visit import Site
    from office.places.rules import Commune

NAMES = ("Thượng", "Hạ", "Đoài", "Cầu Ngói", "Gò Mít", "Bàu Sen", "Chợ Mai")


def names_in(commune: Commune) -> list[str]:
    if commune.name == HOME:
        return ["Thôn Đông", "Thôn Bến Đò", "Thôn Trung"]
    if commune.kind == "ward":
        return [f"Tổ dân phố {it}" for it in (1, 2, 3)]
    return [f"Thôn {NAMES[(commune.id + it) % len(NAMES)]}" for it in (0, 2, 4)]


def add_demo_villages(site: Site) -> None:
    with change(site.office, CLERK, site.now()) as c:
        present = (it for it in gazetteer(c.connection).by_id.values() if not it.last_day)
        for commune in present:
            for name in names_in(commune):
                row = {"name": name, "place": commune.title, "commune": commune.id}
                c.insert(villages, **row, **keys_of(villages, row))
