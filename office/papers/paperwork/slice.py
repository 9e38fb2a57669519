"""Registers the page of a paper."""

from office.kit.hooks import MACRO_VALUES, SUBJECTS_ERASED
from office.kit.rights import INSIDE
from office.kit.rights.groups import LEADERS, OFFICE
from office.kit.slice import Page, Slice
from office.papers.outgoing.hooks import (
    CORRECTED_PAPERS,
    PAPER_PAGE,
    SIGNING_NOTES,
    WITHHELD_PAPERS,
)
from office.papers.outgoing.operations import CORRECTION
from office.papers.paperwork import (
    corrections,
    drawing,
    edit_views,
    journal_queue,
    review,
    secrecy,
    store,
    views,
    word,
)
from office.papers.paperwork.drafts import DRAFT_LOADERS, PATH, paper_path
from office.sessions.documents.compare.rules import diff_words
from office.text.official.inline_styles import cells_of

ONE = f"{PATH}/{{kind}}/{{key}}"
READERS = OFFICE | LEADERS | INSIDE  # the module that words a paper checks the rest

SLICE = Slice(
    pages=[
        Page(ONE, READERS, views.show),
        Page(f"{ONE}/file", READERS, views.file),
        # As a form with files, a long text may pass the usual limit of a request.
        Page(f"{ONE}/text", READERS, edit_views.edit, edit_views.edit, file=True),
        Page(f"{ONE}/word", READERS, post=edit_views.upload, fields=word.MOST_FIELDS, file=True),
        Page(
            f"{ONE}/settle", READERS, post=edit_views.settle, fields=review.MOST_FIELDS, file=True
        ),
        Page(f"{ONE}/recipients", READERS, post=edit_views.add_recipients),
        Page(f"{ONE}/submit", READERS, post=views.submit),
        Page(f"{ONE}/take-back", READERS, views.take_back, views.take_back),
        Page(f"{ONE}/correct", READERS, post=views.correct),
    ],
    jobs=[secrecy.ERASE],
    today=journal_queue.today,
    manual="signing",
    hooks=[
        DRAFT_LOADERS.implement({CORRECTION: corrections.load_correction}),
        MACRO_VALUES.implement(
            {
                "paperwork_path": paper_path,
                "cells_of": cells_of,
                "describe_request": review.describe_request,
                "diff_words": diff_words,
                "inked": drawing.marked_runs,
                "picture_url": drawing.picture_url,
            }
        ),
        PAPER_PAGE.implement(views.paper_page),
        SIGNING_NOTES.implement(views.signing_notes),
        SUBJECTS_ERASED.implement(store.erase_texts),
        CORRECTED_PAPERS.implement(corrections.CORRECTED),
        WITHHELD_PAPERS.implement(secrecy.WITHHELD),
    ],
)
