"""Registers the clerk's page and the jobs. The citizens' pages are in `portal/subscribe/`."""

from office.kit.roles import ORGANIZERS
from office.kit.slice import Area, Entry, Page, Slice
from office.public.subscriptions import jobs, views

SLICE = Slice(
    pages=[
        Page(views.PATH, ORGANIZERS, views.overview, views.erase),
        Page(f"{views.PATH}/send", ORGANIZERS, post=views.send_now),
    ],
    entries=[
        Entry(
            Area.PORTAL, "subscriptions.title", views.PATH, last=True, parent="/office/portal-look"
        )
    ],
    jobs=[jobs.INVITE, jobs.SEND, jobs.CLEAN_UP],
    manual="following",
)
