"""Registers the centre's pages."""

from functools import partial

from msgspec.structs import replace

from office.casework.feedback import rules
from office.casework.feedback.permissions import READ, SCREEN
from office.casework.feedback.screening import (
    action_views,
    detail_views,
    identity_views,
    list_views,
    queue_views,
    settings_views,
    today,
)
from office.casework.feedback.screening.actions import ACTS
from office.casework.feedback.screening.erasure import FINISH, SEAL_REASONS
from office.casework.feedback.screening.jobs import END_WAITS, MEND_MERGES
from office.casework.feedback.screening.lists import EXPORTER, SHAPES
from office.casework.feedback.screening.mergers import on_unit_merged
from office.casework.feedback.screening.settings_views import SETTERS, SETTINGS
from office.casework.feedback.store import PATH
from office.casework.feedback.tables import FeedbackCase, cases
from office.kit.hooks import MACRO_VALUES
from office.kit.lists.page import MAX_FORM_FIELDS
from office.kit.live.sockets import changes_page
from office.kit.search.sources import Hit, TableSearch, joined
from office.kit.slice import Area, Entry, Page, Slice
from office.kit.unit_merge import UNIT_MERGED

STAFF, CASE_PATH = SCREEN.allowed, f"{PATH}/{{id}}"
ACT_PAGES = {f"{CASE_PATH}/{name}": partial(action_views.page, name) for name in ACTS}


def _hit(case: FeedbackCase) -> Hit:
    text = joined(case.code, case.text, case.village, case.place, case.body)
    title = joined(rules.format_code(case.code), case.title)
    return Hit(title, f"{PATH}/{case.id}", text, day=case.received_on)


SLICE = Slice(
    pages=[
        Page(PATH, READ.allowed, list_views.list_page, list_views.save_view),
        Page(f"{PATH}/acts", STAFF, post=list_views.act, fields=MAX_FORM_FIELDS),
        replace(EXPORTER.page, post=list_views.export),
        changes_page(f"{PATH}/changes", READ.allowed, tables="feedback"),
        Page(action_views.QUEUE_PATH, STAFF, queue_views.next_report),
        Page(f"{PATH}/undo", STAFF, post=action_views.undo),
        Page(f"{PATH}/looks", identity_views.OVERSEERS, identity_views.list_looks),
        Page(SETTINGS, SETTERS, settings_views.page, settings_views.page),
        Page(f"{SETTINGS}/limit", SETTERS, post=settings_views.edit_limit),
        Page(CASE_PATH, READ.allowed, detail_views.detail_page),
        Page(f"{CASE_PATH}/screen", STAFF, queue_views.screen_report, queue_views.screen_report),
        Page(f"{CASE_PATH}/contact", STAFF, identity_views.contact, identity_views.contact),
        *(Page(path, STAFF, page, page) for path, page in ACT_PAGES.items()),
    ],
    entries=[
        Entry(Area.VOTERS, "screening.title", PATH, today.unscreened, order=6),
        Entry(Area.VOTERS, "screening.screen", action_views.QUEUE_PATH, action=True),
        Entry(Area.VOTERS, "screening.looks", f"{PATH}/looks", action=True),
        Entry(Area.VOTERS, "screening.settings", SETTINGS, action=True),
    ],
    jobs=[*list_views.JOBS, FINISH, SEAL_REASONS, END_WAITS, MEND_MERGES],
    search=[
        TableSearch(
            "screening.title",
            cases,
            lambda row: _hit(FeedbackCase.from_row(row)),
            list_views.visible,
        )
    ],
    today=today.today,
    manual="feedback",
    hooks=[
        MACRO_VALUES.implement({"feedback_rules": rules, "feedback_shapes": SHAPES}),
        UNIT_MERGED.implement(on_unit_merged),
    ],
)
