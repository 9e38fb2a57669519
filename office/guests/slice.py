"""The office keeps all guests; a committee or a group of delegates keeps those it invites."""

from pathlib import Path

from office.guests.form import GuestForm
from office.guests.tables import guests
from office.kit.register import Register, register_slice
from office.kit.rights import HEADS, INSIDE, Policy
from office.kit.roles import SET_UP
from office.kit.slice import Area

GUESTS = Register(
    name="guests",
    table=guests,
    form=GuestForm,
    read=Policy(all=SET_UP, unit=INSIDE),
    write=Policy(all=SET_UP, unit=INSIDE & HEADS, mine=INSIDE),
    columns=("name", "post", "body", "phone", "day", "reply"),
    filters=("body", "day", "reply"),
    views={"guests.open": "reply=open", "guests.yes": "reply=yes"},
    states={"open": "wait", "yes": "done", "no": "stop"},
    acts={"guests.decline": {"reply": "no"}, "guests.confirm": {"reply": "yes"}},
    headings={
        "name": ["Họ tên", "Tên khách"],
        "post": ["Chức danh"],
        "body": ["Cơ quan", "Đơn vị", "Nơi công tác"],
        "phone": ["SĐT", "Điện thoại", "Số ĐT", "Di động"],
        "day": ["Ngày họp", "Ngày tham dự"],
        "reply": ["Xác nhận", "Phản hồi"],
    },
)
SLICE = register_slice(GUESTS, Area.PREPARE, demo=Path(__file__).with_name("demo.csv"))
