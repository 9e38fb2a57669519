"""Registers the pages of the directory, the address book of bodies that documents are sent to."""

from msgspec.structs import replace

from office.kit.register import Register, register_slice
from office.kit.slice import Area, Entry
from office.papers.exchange.organs.forms import OrganForm
from office.papers.exchange.organs.tables import organs
from office.papers.registers.permissions import KEEP

ORGANS = Register(
    name="organs",
    table=organs,
    form=OrganForm,
    read=KEEP,
    write=KEEP,
    columns=("name", "code", "former_code", "first_day", "last_day", "successor_code"),
    filters=("first_day", "last_day"),
    views={"organs.former": "last_day.0=01/01/1900"},
    links={"exchange.list": "/office/exchange/bodies"},
    headings={
        "name": ["Tên đơn vị", "Cơ quan", "Đơn vị"],
        "code": ["Mã mới", "Mã định danh mới", "Mã cơ quan", "Mã đơn vị"],
        "former_code": ["Mã định danh cũ"],
        "first_day": ["Ngày hiệu lực"],
        "last_day": ["Ngày hết hiệu lực"],
    },
)

SLICE = replace(
    register_slice(ORGANS, Area.DOCUMENTS),
    entries=[Entry(Area.DOCUMENTS, "organs.title", ORGANS.path, parent="/office/exchange")],
    manual="exchange",
)
