"""Registers the papers of the bodies' meetings."""

from sqlalchemy import select

from hub.web.access import OWN_DOOR
from office.casework.tasks.passages import SOURCE_TABLES, TASK_SOURCES
from office.kit.hooks import DEPENDENTS, SECTIONS, Section, Slot
from office.kit.slice import Page, Slice
from office.oversight.proceedings import (
    agenda,
    appraisals,
    issuing,
    preparation,
    preparation_views,
    secrecy,
    signature_checks,
    views,
)
from office.oversight.proceedings.corrections import CORRECTED
from office.oversight.proceedings.papers import OWN_FILE, PATH
from office.oversight.proceedings.preparation_views import SURVEYS, edit_survey, remove_survey
from office.oversight.proceedings.tables import duties, targets
from office.oversight.proceedings.today import today
from office.papers.outgoing.hooks import (
    BEFORE_SIGNING,
    CORRECTED_PAPERS,
    PAPER_ANNULLED,
    PAPER_ISSUED,
    PAPER_PAGE,
    SIGNING_NOTES,
)
from office.papers.paperwork.drafts import DRAFT_LOADERS
from office.papers.paperwork.word import MOST_FIELDS
from office.planning.invitations.queries import AGENDA_START
from office.sessions.documents.hooks import APPRAISED_ITEMS, MADE_SECRET
from office.sessions.meetings.permissions import MANAGERS

ONE = f"{PATH}/{{name}}"

SLICE = Slice(
    pages=[
        Page(PATH, MANAGERS, post=views.link_drafts, fields=200),
        Page(ONE, views.READERS, views.show),
        Page(f"{ONE}/file", views.FILE_READERS, views.as_file),
        Page(OWN_FILE, views.FILE_READERS, views.as_file, doors=OWN_DOOR),
        # A long paragraph is more than a plain form may hold.
        Page(f"{ONE}/{{step}}", MANAGERS, post=views.act, fields=MOST_FIELDS, file=True),
        Page(SURVEYS, MANAGERS, edit_survey, edit_survey),
        Page(f"{SURVEYS}/{{id}}", MANAGERS, edit_survey, edit_survey),
        Page(f"{SURVEYS}/{{id}}/remove", MANAGERS, post=remove_survey),
    ],
    jobs=[appraisals.FILE_APPRAISAL, secrecy.ERASE],
    today=today,
    manual="meeting-papers",
    hooks=[
        SECTIONS.implement(
            [
                Section(
                    Slot.MEETING,
                    "proceedings/preparation.html",
                    "section",
                    preparation_views.section,
                ),
                Section(Slot.MEETING, "proceedings/section.html", "overview", views.overview),
                Section(Slot.INVITATION, "proceedings/section.html", "files", views.overview),
            ]
        ),
        DRAFT_LOADERS.implement(
            {preparation.PLAN: preparation.load_plan, preparation.SURVEY: preparation.load_notice}
        ),
        AGENDA_START.implement(agenda.agenda_start),
        APPRAISED_ITEMS.implement(
            select(*targets.c["session", "item", "plenary", "draft", "opens_file"])
        ),
        CORRECTED_PAPERS.implement(CORRECTED),
        PAPER_PAGE.implement(views.paper_page),
        BEFORE_SIGNING.implement(signature_checks.check_signing),
        SIGNING_NOTES.implement(signature_checks.signing_notes),
        PAPER_ISSUED.implement(issuing.follow_edition),
        PAPER_ANNULLED.implement(issuing.follow_edition),
        TASK_SOURCES.implement({"meeting": issuing.conclusion_passages}),
        SOURCE_TABLES.implement({"meeting": [duties.name]}),
        DEPENDENTS.implement(issuing.dependents),
        MADE_SECRET.implement(secrecy.made_secret),
    ],
)
