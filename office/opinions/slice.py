"""Registers opinion forms for the office and for delegates, and the jobs that mail them."""

from hub.web.access import SEAT_DOOR
from office.kit.notices.failures import MAIL_KINDS
from office.kit.roles import DELEGATES, ORGANIZERS
from office.kit.slice import MY, Page, Slice
from office.opinions import delegate_views, mail, views
from office.opinions.failed_mail import FAILED_MAIL
from office.opinions.today import today
from office.opinions.views import PATH

ONE, OWN = f"{PATH}/{{form}}", f"{MY}/opinions"

SLICE = Slice(
    pages=[
        Page(f"{PATH}/new", ORGANIZERS, get=views.new, post=views.new),
        Page(ONE, ORGANIZERS, get=views.detail, post=views.act),
        Page(f"{ONE}/edit", ORGANIZERS, get=views.edit, post=views.save),
        Page(f"{ONE}/file", ORGANIZERS, get=views.as_file),
        Page(
            f"{OWN}/{{form}}",
            DELEGATES,
            delegate_views.detail,
            delegate_views.answer,
            doors=SEAT_DOOR,
        ),
    ],
    hooks=[MAIL_KINDS.implement(lambda: [FAILED_MAIL])],
    jobs=[mail.LETTERS, mail.REMIND],
    today=today,
    manual="convening",
)
