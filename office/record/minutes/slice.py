"""Registers the minutes: the open part, the part of closed sittings, and the office's wording."""

from office.kit.roles import CLOSED_RECORD_READERS, RECORD_KEEPERS, RECORD_READERS
from office.kit.slice import Area, Entry, Page, Period, Slice
from office.paperwork.word import MOST_FIELDS
from office.record.minutes import next_session, settings_views, submission, views, word_views
from office.record.minutes.access import CLOSED, OPEN, SECRETARY
from office.record.minutes.checklist import checklist
from office.record.minutes.secrecy import forget
from office.record.minutes.signature_checks import signing_notes
from office.record.minutes.today import today

SLICE = Slice(
    pages=[
        *(
            page
            for path, readers, writers in (
                (OPEN, RECORD_READERS, RECORD_KEEPERS),
                (CLOSED, CLOSED_RECORD_READERS, SECRETARY),
            )
            for page in (
                # A long speech is more than a plain form may hold.
                Page(path, readers, views.index, views.save, file=True),
                Page(f"{path}/progress", readers, views.progress),
                Page(f"{path}/file", readers, word_views.as_file),
                Page(
                    f"{path}/word",
                    writers,
                    word_views.index,
                    word_views.take,
                    MOST_FIELDS,
                    file=True,
                ),
            )
        ),
        Page(f"{OPEN}/clip/{{speech}}", RECORD_READERS, views.clip),
        Page(f"{OPEN}/submit", RECORD_KEEPERS, views.to_minutes, views.submit, fields=500),
        Page(f"{OPEN}/carry", RECORD_KEEPERS, post=next_session.carry),
        Page(settings_views.PATH, RECORD_KEEPERS, settings_views.index, settings_views.save),
    ],
    entries=[
        Entry(
            Area.MEETINGS,
            "minutes.title",
            OPEN,
            also=settings_views.PATH,
            after_opening=True,
            period=Period.AFTER,
            order=13,
        )
    ],
    jobs=[submission.SUBMIT],
    paper_page=views.paper_page,
    signing_notes=signing_notes,
    today=today,
    made_secret=forget,
    checklist=checklist,
    manual="minutes",
)
