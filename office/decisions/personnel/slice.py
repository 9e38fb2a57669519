"""Registers the page of a session's personnel business."""

from office.council.roster.permissions import KEEPERS
from office.decisions.personnel import operations, papers, today, views
from office.decisions.personnel.queries import SUBJECT
from office.decisions.record.resolutions.composed import COMPOSE_RESOLUTION
from office.kit.roles import RECORD_KEEPERS
from office.kit.slice import SESSION, Area, Entry, Page, Slice
from office.papers.paperwork.drafts import DRAFT_LOADERS
from office.sessions.documents.hooks import MADE_SECRET
from office.sessions.session.start.hooks import CHECKLIST

PATH = f"{SESSION}/personnel"
MATTER = f"{PATH}/items/{{matter}}"

SLICE = Slice(
    pages=[
        Page(PATH, views.READERS, views.index),
        Page(f"{MATTER}/parts", RECORD_KEEPERS, post=views.save_parts),
        Page(f"{MATTER}/draft", RECORD_KEEPERS, views.download_draft, views.file_draft, fields=600),
        Page(f"{MATTER}/vote", RECORD_KEEPERS, post=views.prepare_vote),
        Page(f"{PATH}/answers/{{decision}}", RECORD_KEEPERS, views.answer, views.answer),
        Page(f"{PATH}/roster", KEEPERS, post=views.update_roster),
        Page(f"{PATH}/restore", KEEPERS, post=views.update_roster),
    ],
    entries=[
        Entry(
            Area.MEETINGS,
            "personnel.title",
            PATH,
            action=True,
            after_opening=True,
            keywords="personnel.keywords",
        )
    ],
    jobs=[operations.ERASE],
    today=today.today,
    hooks=[
        DRAFT_LOADERS.implement({SUBJECT: views.load_request}),
        COMPOSE_RESOLUTION.implement(papers.compose_resolution),
        CHECKLIST.implement(today.checklist),
        MADE_SECRET.implement(operations.made_secret),
    ],
    manual="elections",
)
