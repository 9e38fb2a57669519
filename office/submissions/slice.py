"""Registers the requests about personal data, and the jobs that mail and erase."""

from office.kit.notices.failures import MAIL_KINDS
from office.kit.roles import ORGANIZERS
from office.kit.slice import Area, Entry, Page, Slice
from office.submissions import today, views
from office.submissions.data_requests import PATH
from office.submissions.mail import MAIL_AGAIN, OUTBOX, failed_mail_kinds
from office.submissions.retention import EXPIRE, FINISH

SLICE = Slice(
    pages=[
        Page(PATH, ORGANIZERS, views.index, views.enter),
        Page(f"{PATH}/{{id}}", ORGANIZERS, views.detail),
        Page(f"{PATH}/{{id}}/erase", ORGANIZERS, views.erase, views.erase),
        Page(f"{PATH}/{{id}}/refuse", ORGANIZERS, views.refuse, views.refuse),
        Page(f"{PATH}/{{id}}/reply", ORGANIZERS, post=views.reply),
        Page(f"{PATH}/{{id}}/extend", ORGANIZERS, views.extend, views.extend),
    ],
    entries=[
        Entry(
            Area.VOTERS,
            "submissions.title",
            PATH,
            count=today.count_waiting,
            last=True,
            parent="/office/inbox",
            keywords="submissions.keywords",
        )
    ],
    hooks=[MAIL_KINDS.implement(failed_mail_kinds)],
    jobs=[OUTBOX.job, MAIL_AGAIN, FINISH, EXPIRE],
    today=today.today,
    manual="citizen-inbox",
)
