"""Registers opinion forms for the office and for delegates, and the jobs that mail them."""

from hub.web.pages import SEAT_DOOR
from office.kit.roles import SET_UP
from office.kit.slice import Area, Entry, Page, Slice
from office.members.pages import DELEGATES, MY
from office.opinions import own_pages, pages, sending
from office.opinions.demo import add_demo_forms
from office.opinions.pages import PATH
from office.opinions.today import today

ONE, OWN = f"{PATH}/{{form}}", f"{MY}/opinions"

SLICE = Slice(
    pages=[
        Page(PATH, SET_UP, get=pages.every),
        Page(f"{PATH}/new", SET_UP, get=pages.new, post=pages.new),
        Page(ONE, SET_UP, get=pages.one, post=pages.act),
        Page(f"{ONE}/edit", SET_UP, get=pages.edit, post=pages.save),
        Page(f"{ONE}/file", SET_UP, get=pages.as_file),
        Page(OWN, DELEGATES, get=own_pages.every, doors=SEAT_DOOR),
        Page(f"{OWN}/{{form}}", DELEGATES, own_pages.one, own_pages.answer, doors=SEAT_DOOR),
    ],
    entries=[Entry(Area.PREPARE, "opinions.title", PATH)],
    jobs=[sending.LETTERS, sending.REMIND],
    today=today,
    manual="convening",
    demo=add_demo_forms,
)
