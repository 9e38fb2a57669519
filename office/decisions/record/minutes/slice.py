"""Registers the minutes: the open part, the part of closed sittings, and the office's wording."""

from collections.abc import Iterator
from functools import partial

from hub.catalogue import text
from hub.web.requests import PageRequest
from office.decisions.record.minutes import (
    next_session,
    replaced_by_title,
    settings_views,
    submission,
    views,
    word_views,
)
from office.decisions.record.minutes.access import CLOSED, OPEN, SECRETARY
from office.decisions.record.minutes.earlier_papers import check_signing
from office.decisions.record.minutes.queries import load_history
from office.decisions.record.minutes.secrecy import forget
from office.decisions.record.minutes.signature_checks import signing_notes
from office.decisions.record.minutes.today import today
from office.kit.roles import CLOSED_RECORD_READERS, RECORD_KEEPERS, RECORD_READERS
from office.kit.slice import Area, Entry, Page, Period, Slice
from office.papers.outgoing.hooks import BEFORE_SIGNING, PAPER_PAGE, SIGNING_NOTES
from office.papers.paperwork.word import MOST_FIELDS
from office.sessions.documents.hooks import MADE_SECRET
from office.sessions.session.access import SessionContext
from office.sessions.session.start.hooks import CHECKLIST, ChecklistItem, Phase


def checklist(request: PageRequest, context: SessionContext) -> Iterator[ChecklistItem]:
    t = partial(text, request.user.language)
    course = load_history(request.db, context.number)
    if course.issued:
        detail = course.issued[0].notation
    elif course.under_way:
        detail = t("minutes.step_submitted")
    else:
        detail = t("minutes.step_returned" if course.returned else "minutes.step_draft")
    yield ChecklistItem(
        phase=Phase.RECORD,
        title=t("minutes.title"),
        detail=detail,
        act=t("minutes.open"),
        path=OPEN.format(session=context.number),
        done=bool(course.standing),
    )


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
        Page(f"{OPEN}/submit", RECORD_KEEPERS, post=views.submit, fields=500),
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
    jobs=[submission.SUBMIT, replaced_by_title.CHECK],
    today=today,
    hooks=[
        PAPER_PAGE.implement(views.paper_page),
        BEFORE_SIGNING.implement(check_signing),
        SIGNING_NOTES.implement(signing_notes),
        MADE_SECRET.implement(forget),
        CHECKLIST.implement(checklist),
    ],
    manual="minutes",
)
