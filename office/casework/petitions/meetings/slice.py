"""Registers the calendar of voters' meetings, the typing page and the counter."""

from typing import Any

from sqlalchemy import Row

from hub.catalogue import LANGUAGES
from hub.web.access import DEPUTIES, SEAT_DOOR, WithPin
from office.casework.petitions.meetings import (
    amending,
    counter,
    entry_views,
    host_views,
    inviting,
    papers,
    store,
    views,
    week,
)
from office.casework.petitions.meetings.calendar_entries import calendar_entries
from office.casework.petitions.meetings.failed_mail import FAILED_MAIL
from office.casework.petitions.meetings.store import HOSTING, OWN, PATH, TYPING
from office.casework.petitions.meetings.today import today
from office.casework.petitions.meetings.views import my_invitation
from office.casework.petitions.permissions import KEEP, READ
from office.casework.petitions.tables import VoterMeeting, meetings
from office.kit.calendar_entries import CALENDAR_ENTRIES
from office.kit.notices.failures import MAIL_KINDS
from office.kit.responses import typing_worker
from office.kit.rights import actor_of, permitted
from office.kit.roles import DELEGATES
from office.kit.search.sources import Hit, TableSearch, joined
from office.kit.slice import Area, Entry, Page, Slice
from office.papers.outgoing.hooks import PAPER_ISSUED
from office.papers.paperwork.drafts import DRAFT_LOADERS

ONE, TYPED = f"{PATH}/{{id}}", f"{TYPING}/{{id}}"
# Both policies grant all rows of a workspace or none.
READERS, KEEPERS = READ.all, KEEP.all
INVITED = WithPin(DELEGATES | DEPUTIES)


def _hit(row: Row[Any]) -> Hit:
    meeting = VoterMeeting.from_row(row)
    about = joined(store.when_of(meeting), meeting.venue, meeting.round, meeting.delegates)
    return Hit(
        store.title_of(LANGUAGES[0], meeting), f"{PATH}/{meeting.id}", about, day=meeting.day
    )


SLICE = Slice(
    pages=[
        Page(PATH, READERS, week.index),
        Page(f"{PATH}/new", KEEPERS, views.form, views.form),
        Page(ONE, READERS, views.meeting_page),
        Page(f"{ONE}/edit", KEEPERS, views.form, views.form),
        Page(f"{ONE}/act", KEEPERS, post=views.act),
        Page(f"{ONE}/files/{{file}}", READERS, views.as_file),
        Page(TYPED, KEEPERS, entry_views.page, entry_views.save_without_script),
        Page(f"{TYPED}/lines", KEEPERS, entry_views.list_lines, entry_views.save),
        Page(f"{TYPED}/hint", KEEPERS, post=entry_views.hint),
        Page(f"{TYPING}/worker.js", KEEPERS, typing_worker),
        Page(HOSTING, host_views.HOSTS, host_views.index, host_views.confirm),
        Page(counter.PATH, KEEPERS, counter.index, counter.take),
        Page(f"{OWN}/{{id}}/{{file}}", INVITED, my_invitation, doors=SEAT_DOOR),
    ],
    entries=[
        Entry(Area.VOTERS, "meetings.title", PATH, order=2),
        Entry(Area.VOTERS, "meetings.adding", f"{PATH}/new", parent=PATH, action=True),
        Entry(
            Area.VOTERS, "meetings.counter", counter.PATH, parent="/office/petitions", action=True
        ),
    ],
    jobs=[inviting.LETTERS],
    search=[
        TableSearch(
            "meetings.title",
            meetings,
            _hit,
            lambda request: permitted(actor_of(request), READ, meetings),
        )
    ],
    today=today,
    hooks=[
        CALENDAR_ENTRIES.implement(calendar_entries),
        DRAFT_LOADERS.implement({papers.SUBJECT: amending.load_invitation}),
        PAPER_ISSUED.implement(amending.issued),
        MAIL_KINDS.implement(lambda: [FAILED_MAIL]),
    ],
    manual="voter-meetings",
)
