"""Registers the KPI sheet, and the job that counts the sessions."""

from office.kit.slice import Area, Entry, Page, Slice
from office.petitions.rights import KEEP
from office.tasks.kpi import files, pages
from office.tasks.kpi.pages import PATH
from office.tasks.kpi.sessions import COUNT, WATCH, count_demo
from office.tasks.rights import READ

SLICE = Slice(
    pages=[
        Page(PATH, READ.allowed, get=pages.sheet),
        Page(f"{PATH}/file", READ.allowed, get=files.as_file),
        Page(f"{PATH}/{{measure}}", READ.allowed, get=pages.one),
        Page(f"{PATH}/{{measure}}/target", KEEP.allowed, pages.set_target, pages.set_target),
        Page(f"{PATH}/{{measure}}/entries", KEEP.allowed, pages.enter, pages.enter),
    ],
    entries=[Entry(Area.REPORTS, "kpi.title", PATH)],
    jobs=[COUNT, WATCH],
    demo=count_demo,
    manual="kpi",
)
