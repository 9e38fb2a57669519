"""Registers the recipients' pages and the job.

The administrator's are in `office/administration/admin/`.
"""

from hub.web.access import ACCOUNT_HOLDERS, ANYBODY, SEAT_DOOR
from office.kit.notices.slice import READERS
from office.kit.slice import Page, Slice
from office.kit.zalo import views
from office.kit.zalo.outbox import SEND

SLICE = Slice(
    pages=[
        # One browser may be signed in at a seat and in the office, as two people.
        Page("/my/zalo", ACCOUNT_HOLDERS, views.own_consent, views.own_consent, doors=SEAT_DOOR),
        Page("/office/notices/zalo", READERS, views.own_consent, views.own_consent),
        Page("/zalo/{token}", ANYBODY, views.message, views.message, doors=()),
    ],
    jobs=[SEND],
)
