"""Registers the intake."""

from office.kit.slice import Area, Entry, Page, Slice
from office.sessions.documents.access import KEEPERS
from office.sessions.documents.intake import actions, upload_views, views
from office.sessions.documents.intake.auto_file import SORT
from office.sessions.documents.intake.jobs import RECEIVE
from office.sessions.documents.intake.queue import intake_path

PATH = intake_path("{session}")
FILE = PATH + "/files/{file}"

SLICE = Slice(
    pages=[
        Page(PATH, KEEPERS, get=views.index),
        Page(f"{PATH}/uploads", KEEPERS, post=upload_views.begin),
        Page(f"{PATH}/failures", KEEPERS, get=views.failures, post=actions.give_up),
        Page(f"{PATH}/scans", KEEPERS, post=actions.read_scans),
        Page(FILE, KEEPERS, post=actions.decide),
        Page(f"{FILE}/picture", KEEPERS, get=views.picture),
        Page(f"{FILE}/pdf", KEEPERS, get=views.pdf),
    ],
    entries=[Entry(Area.MEETINGS, "intake.title", PATH, views.waiting, action=True)],
    jobs=[RECEIVE, SORT],
    today=views.today,
    manual="documents",
)
