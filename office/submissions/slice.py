"""Registers the erasure requests, and the jobs that mail and erase."""

from office.kit.roles import ORGANIZERS
from office.kit.slice import Area, Entry, Page, Slice
from office.submissions import today, views
from office.submissions.mail import MAIL_AGAIN, OUTBOX
from office.submissions.retention import EXPIRE, FINISH
from office.submissions.views import PATH

SLICE = Slice(
    pages=[
        Page(PATH, ORGANIZERS, views.index, views.enter),
        Page(f"{PATH}/{{id}}", ORGANIZERS, views.detail),
        Page(f"{PATH}/{{id}}/erase", ORGANIZERS, views.erase, views.erase),
        Page(f"{PATH}/{{id}}/refuse", ORGANIZERS, views.refuse, views.refuse),
    ],
    entries=[
        Entry(
            Area.VOTERS,
            "submissions.title",
            PATH,
            count=today.count_waiting,
            last=True,
            parent="/office/inbox",
        )
    ],
    jobs=[OUTBOX.job, MAIL_AGAIN, FINISH, EXPIRE],
    today=today.today,
    manual="citizen-inbox",
)
