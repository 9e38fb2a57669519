"""Register the guest pages. The office manages all guests; a committee or group, its own."""

from pathlib import Path

from msgspec.structs import replace

from office.kit.changes import Change
from office.kit.register import Register, register_slice
from office.kit.rights import HEADS, INSIDE, Policy
from office.kit.rights.tables import Unit
from office.kit.roles import ORGANIZERS
from office.kit.slice import Area
from office.kit.unit_merge import UNIT_MERGED, reassign_rows
from office.sessions.guests.forms import GuestForm
from office.sessions.guests.tables import guests

GUESTS = Register(
    name="guests",
    table=guests,
    form=GuestForm,
    read=Policy(all=ORGANIZERS, unit=INSIDE),
    write=Policy(all=ORGANIZERS, unit=INSIDE & HEADS, mine=INSIDE),
    columns=("name", "post", "body", "phone", "day", "reply"),
    filters=("body", "day", "reply"),
    # Tabs above the list: a label, and the query string that it applies.
    views={"guests.open": "reply=open", "guests.yes": "reply=yes"},
    # The status icon of each choice.
    states={"open": "wait", "yes": "done", "no": "stop"},
    # Bulk actions: a label, and the values that it sets on the selected rows.
    acts={"guests.decline": {"reply": "no"}, "guests.confirm": {"reply": "yes"}},
    # Column headings to recognize in imported files, besides the fields' labels.
    headings={
        "name": ["Họ tên", "Tên khách"],
        "post": ["Chức danh"],
        "body": ["Cơ quan", "Đơn vị", "Nơi công tác"],
        "phone": ["SĐT", "Điện thoại", "Số ĐT", "Di động"],
        "day": ["Ngày họp", "Ngày tham dự"],
        "reply": ["Xác nhận", "Phản hồi"],
    },
)


def move_guests(tx: Change, old_unit: Unit, new_unit: Unit) -> dict[str, int]:
    count = reassign_rows(tx, guests, {"unit": new_unit.id}, guests.c.unit == old_unit.id)
    return {"units.moved_guests": count}


DEMO_ROWS = Path(__file__).with_name("demo.csv")
_REGISTER = register_slice(GUESTS, Area.MEETINGS, demo=DEMO_ROWS)
SLICE = replace(_REGISTER, hooks=[*_REGISTER.hooks, UNIT_MERGED.implement(move_guests)])
