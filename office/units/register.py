"""The register of units."""

from office.kit.register import Register
from office.kit.rights.tables import INSIDE_KINDS, OUTSIDE_KINDS, unit
from office.units.forms import UnitForm
from office.units.permissions import KEEP, SEE_UNIT


def _of_kinds(kinds: tuple[str, ...]) -> str:
    return "&".join(f"kind.{index}={kind}" for index, kind in enumerate(kinds))


UNITS = Register(
    name="units",
    table=unit,
    form=UnitForm,
    read=SEE_UNIT,
    write=KEEP,
    columns=("name", "kind", "first_day", "last_day"),
    filters=("kind",),
    views={
        "units.inside": _of_kinds(INSIDE_KINDS),
        "units.outside": _of_kinds(OUTSIDE_KINDS),
    },
    headings={"name": ["Tên đơn vị", "Đơn vị", "Cơ quan", "Tên"], "kind": ["Loại đơn vị", "Loại"]},
)
