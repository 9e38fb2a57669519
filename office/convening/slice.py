"""Registers the notice's pages for the office and for delegates, and the jobs that mail it."""

from hub.web.pages import SEAT_DOOR
from office.convening import answers, customs, own_pages, pages, sending
from office.convening.demo import add_demo_notice
from office.convening.today import today
from office.kit.roles import SET_UP
from office.kit.slice import SESSION, Area, Entry, Page, Slice
from office.members.pages import DELEGATES, MY

NOTICE = f"{SESSION}/convening"
OWN = f"{MY}/convening/{{session}}"

SLICE = Slice(
    pages=[
        Page(NOTICE, SET_UP, get=pages.front, post=pages.send),
        Page(f"{NOTICE}/details", SET_UP, get=pages.details, post=pages.save_details),
        Page(f"{NOTICE}/preview", SET_UP, get=pages.preview),
        Page(f"{NOTICE}/file", SET_UP, get=pages.as_file),
        Page(f"{NOTICE}/number", SET_UP, post=pages.register),
        Page(f"{NOTICE}/trial", SET_UP, post=pages.trial),
        Page(f"{NOTICE}/answers", SET_UP, get=answers.front, post=answers.remind),
        Page(f"{NOTICE}/answers/{{person}}", SET_UP, get=answers.one, post=answers.record),
        Page(customs.PATH, SET_UP, get=customs.front, post=customs.save),
        Page(
            f"{customs.PATH}/template",
            SET_UP,
            customs.template,
            customs.replace_template,
            file=True,
        ),
        Page(f"{MY}/convening", DELEGATES, get=own_pages.every, doors=SEAT_DOOR),
        Page(OWN, DELEGATES, get=own_pages.notice, post=own_pages.answer, doors=SEAT_DOOR),
        Page(f"{OWN}/file", DELEGATES, get=own_pages.as_file, doors=SEAT_DOOR),
        Page(f"{OWN}/calendar", DELEGATES, get=own_pages.calendar, doors=SEAT_DOOR),
    ],
    entries=[Entry(Area.PREPARE, "convening.title", NOTICE)],
    jobs=[sending.LETTERS, sending.TRIAL, sending.REMIND],
    today=today,
    manual="convening",
    demo=add_demo_notice,
    issued=sending.take_number,
)
