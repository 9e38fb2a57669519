"""Registers the counter's pages."""

from office.casework.feedback.counter import return_views, views
from office.casework.feedback.counter.views import COUNTER
from office.casework.feedback.permissions import COUNTER_STAFF
from office.casework.feedback.store import PATH
from office.kit.navigation import is_outside
from office.kit.responses import json_error, typing_worker
from office.kit.slice import Area, Entry, Page, Slice

SLICE = Slice(
    pages=[
        Page(
            COUNTER,
            COUNTER_STAFF,
            views.page,
            views.save_without_script,
            file=True,
            citizen_files=True,
        ),
        Page(
            f"{COUNTER}/lines",
            COUNTER_STAFF,
            views.refresh_token,
            views.save,
            file=True,
            refusing=json_error,
            citizen_files=True,
        ),
        Page(f"{COUNTER}/block", COUNTER_STAFF, post=views.block),
        Page(f"{COUNTER}/hint", COUNTER_STAFF, post=views.hint),
        Page(f"{COUNTER}/slip", COUNTER_STAFF, return_views.page, return_views.page),
        Page(f"{PATH}/worker.js", COUNTER_STAFF, typing_worker),
    ],
    entries=[
        Entry(Area.VOTERS, "counter.title", COUNTER, action=True),
        # A commune has no list of feedback with a button that leads here.
        Entry(Area.VOTERS, "counter.title", COUNTER, outside=5, shown=is_outside),
    ],
    manual="feedback-counter",
)
