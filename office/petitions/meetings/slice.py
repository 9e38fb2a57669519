"""Registers the calendar of voters' meetings, the typing page and the counter."""

from typing import Any

from sqlalchemy import Row

from hub.catalogue import LANGUAGES
from hub.web.pages import SEAT_DOOR
from office.kit.rights import actor_of, permitted
from office.kit.search.sources import Hit, TableSearch, joined
from office.kit.slice import Area, Entry, Page, Slice
from office.members.pages import DELEGATES
from office.petitions.meetings import counter, hosting, inviting, pages, records, typing_pages, week
from office.petitions.meetings.demo import add_demo_meetings
from office.petitions.meetings.records import HOSTING, OWN, PATH, TYPING
from office.petitions.meetings.today import today
from office.petitions.rights import KEEP, READ
from office.petitions.tables import meetings

ONE, TYPED = f"{PATH}/{{id}}", f"{TYPING}/{{id}}"
# Both policies grant every row or none, so whoever passes the guard may touch any meeting.
READERS, KEEPERS = READ.all, KEEP.all


def _hit(row: Row[Any]) -> Hit:
    about = joined(records.when_of(row), row.venue, row.round, row.delegates)
    return Hit(records.title_of(LANGUAGES[0], row), f"{PATH}/{row.id}", about, day=row.day)


SLICE = Slice(
    pages=[
        Page(PATH, READERS, week.front),
        Page(f"{PATH}/new", KEEPERS, pages.form, pages.form),
        Page(ONE, READERS, pages.one),
        Page(f"{ONE}/edit", KEEPERS, pages.form, pages.form),
        Page(f"{ONE}/act", KEEPERS, post=pages.act),
        Page(f"{ONE}/files/{{file}}", READERS, pages.as_file),
        Page(TYPED, KEEPERS, typing_pages.page, typing_pages.plain_save),
        Page(f"{TYPED}/lines", KEEPERS, typing_pages.every, typing_pages.save),
        Page(f"{TYPED}/hint", KEEPERS, post=typing_pages.hint),
        Page(f"{TYPING}/worker.js", KEEPERS, typing_pages.worker),
        Page(HOSTING, hosting.HOSTS, hosting.front, hosting.confirm),
        Page(counter.PATH, KEEPERS, counter.front, counter.take),
        Page(OWN, DELEGATES, inviting.own_page, doors=SEAT_DOOR),
        Page(f"{OWN}/{{id}}/{{file}}", DELEGATES, inviting.own_file, doors=SEAT_DOOR),
    ],
    entries=[
        Entry(Area.PETITIONS, "meetings.title", PATH),
        Entry(Area.PETITIONS, "meetings.counter", counter.PATH),
    ],
    jobs=[inviting.LETTERS],
    search=[
        TableSearch(
            "meetings.title", meetings, _hit, lambda ask: permitted(actor_of(ask), READ, meetings)
        )
    ],
    today=today,
    manual="voter-meetings",
    demo=add_demo_meetings,
)
