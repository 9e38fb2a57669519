"""Registers voters' messages for delegates and for the Office."""

from collections.abc import Iterator

from sqlalchemy import Connection

from hub.catalogue import text
from hub.web.access import SEAT_DOOR
from office.casework.assignments.refusals import keeping_text
from office.kit.changes import Change
from office.kit.database.records import fetch_all
from office.kit.holdings import HOLDINGS, Departure, Held, Holding
from office.kit.hooks import SECTIONS, Section, Slot
from office.kit.roles import DELEGATES
from office.kit.shortcuts import redirect_to
from office.kit.slice import Area, Entry, Page, Slice
from office.kit.tabular.cells import format_value
from office.public.delegate_messages import delegate_views, operations, queries, today, views
from office.public.delegate_messages.access import CLERKS
from office.public.delegate_messages.jobs import NOTIFY, REMIND
from office.public.delegate_messages.question_views import question
from office.public.delegate_messages.rules import OWED, OWN_PATH, PATH
from office.public.delegate_messages.tables import ReceivedMessage, messages
from office.public.delegate_messages.track import TRACK
from office.public.publishing.sessions.public import delegate_key
from office.public.submissions.tracks import SUBMISSION_TRACKS

ONE, OWN = f"{PATH}/{{id}}", f"{OWN_PATH}/{{id}}"

PAGES = [
    Page(PATH, CLERKS, views.list_page),
    # A form that could not be sent offers to open its own address.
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


def _find(connection: Connection, departure: Departure) -> Iterator[Held]:
    """Yield the messages that a departing delegate owes, and who could take them over."""
    key = delegate_key(departure.person)
    owed = queries.MESSAGES.where(messages.c.delegate == key, messages.c.state.in_(OWED))
    unanswered = fetch_all(connection, ReceivedMessage, owed.order_by(messages.c.id))
    if not unanswered:
        return
    reachable = queries.recipients(connection, departure.request.now)
    able = [person for person in departure.staying if delegate_key(person) in reachable]
    lost = departure.closing or bool(queries.departed(connection, departure.at, {key}))
    language = departure.request.user.language
    for message in unanswered:
        title = text(
            language, "delegate_messages.held_one", id=message.id, day=format_value(message.due)
        )
        yield Held(
            id=str(message.id), title=title, path=f"{PATH}/{message.id}", lost=lost, receivers=able
        )


def _hand_over(tx: Change, _: Departure, id: str, person: str) -> None:
    operations.deliver(tx, int(id), delegate_key(person))


HOLDING = Holding(
    label="delegate_messages.title",
    find=_find,
    columns=[messages.c.delegate],
    hand_over=_hand_over,
    unowned="holdings.to_office",
)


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
    manual="voter-messages",
    hooks=[
        SECTIONS.implement(
            [
                Section(
                    Slot.PREPARATION, "delegate_messages/parts.html", "planned", today.count_planned
                )
            ]
        ),
        SUBMISSION_TRACKS.implement([TRACK]),
        HOLDINGS.implement([HOLDING]),
    ],
)
