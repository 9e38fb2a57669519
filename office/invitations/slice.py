"""Registers the meetings' pages for the office, for members and for guests with a link."""

from hub.web.access import ACCOUNT_HOLDERS, ANYBODY, SEAT_DOOR, InAnySession
from office.invitations import form_views, mail, paper, reply_views, views
from office.invitations.calendar_file import format_place
from office.invitations.failed_mail import FAILED_MAIL
from office.invitations.notifications import follow_members
from office.invitations.paths import LINKED, MEETINGS, OWN
from office.invitations.today import today
from office.kit.notices.failures import MAIL_KINDS
from office.kit.slice import Area, Entry, Page, Slice
from office.meetings.permissions import MAY_ORGANIZE

STAFF = InAnySession(MAY_ORGANIZE)
MEETING = MEETINGS + "/{session}"
INVITATION = OWN + "/{session}"
LINK = LINKED + "/{key}"

SLICE = Slice(
    pages=[
        Page(MEETINGS, STAFF, views.index),
        Page(f"{MEETINGS}/new", STAFF, form_views.create, form_views.create, fields=1000),
        Page(MEETING, STAFF, views.detail, views.refresh),
        Page(f"{MEETING}/edit", STAFF, form_views.edit, form_views.edit, fields=1000),
        Page(MEETING + "/people/{person}", STAFF, reply_views.recorded, reply_views.recorded),
        Page(f"{MEETING}/invitation", STAFF, paper.print_invitation),
        # For a head with a PIN. The form offers only the bodies whose meetings the user may call.
        Page(
            f"{OWN}/new",
            ACCOUNT_HOLDERS,
            form_views.create,
            form_views.create,
            fields=1000,
            doors=SEAT_DOOR,
        ),
        Page(INVITATION, ACCOUNT_HOLDERS, reply_views.own, reply_views.own, doors=SEAT_DOOR),
        Page(f"{INVITATION}/calendar", ACCOUNT_HOLDERS, reply_views.own_calendar, doors=SEAT_DOOR),
        # These handlers check the key.
        Page(LINK, ANYBODY, reply_views.linked, reply_views.linked, doors=()),
        Page(f"{LINK}/zalo", ANYBODY, reply_views.linked_zalo, reply_views.linked_zalo, doors=()),
        Page(f"{LINK}/calendar", ANYBODY, reply_views.linked_calendar, doors=()),
        Page(LINK + "/files/{version}", ANYBODY, reply_views.linked_file, doors=()),
    ],
    entries=[
        Entry(
            Area.MEETINGS, "invitations.title", MEETINGS, order=2, keywords="invitations.keywords"
        ),
        Entry(
            Area.MEETINGS,
            "invitations.new",
            f"{MEETINGS}/new",
            parent=MEETINGS,
            action=True,
            keywords="invitations.new_keywords",
        ),
    ],
    hooks=[MAIL_KINDS.implement(lambda: [FAILED_MAIL])],
    jobs=[mail.OUTBOX.job, mail.RETRY],
    today=today,
    members_changed=follow_members,
    notice_outdated=mail.has_own_mail,
    for_macros={"meeting_place": format_place},
    manual="invitations",
)
