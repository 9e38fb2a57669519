"""Registers voters' messages for delegates and for the Office."""

from hub.web.access import SEAT_DOOR
from office.assignments.refusals import keeping_text
from office.delegate_messages import delegate_views, holdings, today, views
from office.delegate_messages.access import CLERKS
from office.delegate_messages.jobs import NOTIFY, REMIND
from office.delegate_messages.question_views import question
from office.delegate_messages.rules import OWN_PATH, PATH
from office.delegate_messages.track import TRACK
from office.kit.hooks import Section, Slot
from office.kit.roles import DELEGATES
from office.kit.shortcuts import redirect_to
from office.kit.slice import Area, Entry, Page, Slice

ONE, OWN = f"{PATH}/{{id}}", f"{OWN_PATH}/{{id}}"

PAGES = [
    Page(PATH, CLERKS, views.list_page),
    Page(f"{PATH}/settings", CLERKS, redirect_to(f"{PATH}#form"), views.save_settings),
    Page(ONE, CLERKS, views.message_page, views.message_page),
    Page(f"{ONE}/deliver", CLERKS, post=views.deliver),
    Page(f"{ONE}/protect", CLERKS, post=views.protect),
    Page(f"{ONE}/files/{{file}}", CLERKS, views.download),
    Page(OWN_PATH, DELEGATES, delegate_views.list_page, doors=SEAT_DOOR),
    Page(OWN, DELEGATES, delegate_views.message_page, delegate_views.message_page, doors=SEAT_DOOR),
    Page(
        f"{OWN}/petition",
        DELEGATES,
        delegate_views.petition,
        delegate_views.petition,
        doors=SEAT_DOOR,
    ),
    Page(f"{OWN}/question", DELEGATES, question, question, doors=SEAT_DOOR),
    Page(f"{OWN}/protect", DELEGATES, post=delegate_views.protect, doors=SEAT_DOOR),
    Page(f"{OWN}/files/{{file}}", DELEGATES, delegate_views.download, doors=SEAT_DOOR),
]

SLICE = Slice(
    pages=keeping_text(PAGES),
    entries=[
        Entry(
            Area.VOTERS,
            "delegate_messages.title",
            PATH,
            count=today.count_overdue,
            parent="/office/inbox",
        )
    ],
    jobs=[NOTIFY, REMIND],
    today=today.today,
    sections=[
        Section(Slot.PREPARATION, "delegate_messages/parts.html", "planned", today.count_planned)
    ],
    submission_tracks=[TRACK],
    manual="voter-messages",
    holdings=[holdings.HOLDING],
)
