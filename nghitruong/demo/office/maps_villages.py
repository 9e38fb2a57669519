"""Three villages in each made-up commune."""

from hub.web.users import Site
from nghitruong.demo.office.feedback import HOME
from nghitruong.demo.office.registers import CLERK
from office.council.maps.tables import villages
from office.council.places.queries import gazetteer
from office.council.places.rules import Commune
from office.kit.changes import change
from office.kit.derived_columns import derived_values

NAMES = ("Thượng", "Hạ", "Đoài", "Cầu Ngói", "Gò Mít", "Bàu Sen", "Chợ Mai")


def names_in(commune: Commune) -> list[str]:
    if commune.name == HOME:
        return ["Thôn Đông", "Thôn Bến Đò", "Thôn Trung"]
    if commune.kind == "ward":
        return [f"Tổ dân phố {value}" for value in (1, 2, 3)]
    return [f"Thôn {NAMES[(commune.id + value) % len(NAMES)]}" for value in (0, 2, 4)]


def add_demo_villages(site: Site) -> None:
    with change(site.office, CLERK, site.now()) as tx:
        present = (entry for entry in gazetteer(tx.connection).by_id.values() if not entry.last_day)
        for commune in present:
            for name in names_in(commune):
                row = {"name": name, "place": commune.title, "commune": commune.id}
                tx.insert(villages, **row, **derived_values(villages, row))
