"""Registers the papers of the bodies' meetings."""

from sqlalchemy import select

from hub.web.access import OWN_DOOR
from office.kit.hooks import Section, Slot
from office.kit.slice import Page, Slice
from office.meetings.permissions import MANAGERS
from office.paperwork.word import MOST_FIELDS
from office.proceedings import (
    agenda,
    appraisals,
    issuing,
    preparation,
    preparation_views,
    secrecy,
    signature_checks,
    views,
)
from office.proceedings.corrections import CORRECTED
from office.proceedings.papers import OWN_FILE, PATH
from office.proceedings.preparation_views import SURVEYS, edit_survey, remove_survey
from office.proceedings.tables import duties, targets
from office.proceedings.today import today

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
    sections=[
        Section(Slot.MEETING, "proceedings/preparation.html", "section", preparation_views.section),
        Section(Slot.MEETING, "proceedings/section.html", "overview", views.overview),
        Section(Slot.INVITATION, "proceedings/section.html", "files", views.overview),
    ],
    jobs=[appraisals.FILE_APPRAISAL, secrecy.ERASE],
    today=today,
    papers={preparation.PLAN: preparation.load_plan, preparation.SURVEY: preparation.load_notice},
    manual="meeting-papers",
    agenda_start=agenda.agenda_start,
    appraised_items=select(*targets.c["session", "item", "plenary", "draft", "opens_file"]),
    corrected_papers=CORRECTED,
    paper_page=views.paper_page,
    before_signing=signature_checks.check_signing,
    signing_notes=signature_checks.signing_notes,
    issued=issuing.follow_edition,
    annulled=issuing.follow_edition,
    task_sources={"meeting": issuing.conclusion_passages},
    source_tables={"meeting": [duties.name]},
    dependents=issuing.dependents,
    made_secret=secrecy.made_secret,
)
