"""Registers the KPI sheet, and the job that counts the sessions."""

from office.casework.petitions.permissions import KEEP
from office.casework.tasks.kpi import files, views
from office.casework.tasks.kpi.sessions import COUNT, WATCH
from office.casework.tasks.kpi.views import PATH
from office.casework.tasks.permissions import READ
from office.kit.slice import Area, Entry, Page, Slice

SLICE = Slice(
    pages=[
        Page(PATH, READ.allowed, get=views.sheet),
        Page(f"{PATH}/file", READ.allowed, get=files.as_file),
        Page(f"{PATH}/{{measure}}", READ.allowed, get=views.one),
        Page(f"{PATH}/{{measure}}/target", KEEP.allowed, views.set_target, views.set_target),
        Page(f"{PATH}/{{measure}}/entries", KEEP.allowed, views.enter, views.enter),
    ],
    entries=[Entry(Area.REPORTS, "kpi.menu", PATH, order=5, keywords="kpi.title")],
    jobs=[COUNT, WATCH],
    manual="kpi",
)
