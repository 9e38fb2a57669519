"""Registers the page of a task and its decisions."""

from office.casework.tasks.detail import origin, step_views, views
from office.casework.tasks.detail.rules import asks_amount
from office.casework.tasks.permissions import DECIDE, READ
from office.casework.tasks.store import PATH
from office.kit.hooks import MACRO_VALUES
from office.kit.roles import RECORD_READERS
from office.kit.slice import Page, Slice

ONE = f"{PATH}/{{id}}"

SLICE = Slice(
    hooks=[MACRO_VALUES.implement({"asks_amount": asks_amount})],
    pages=[
        Page(ONE, READ.allowed, get=views.one),
        Page(f"{ONE}/decide/{{step}}", DECIDE.allowed, step_views.form_page, step_views.take),
        Page(f"{ONE}/undo", DECIDE.allowed, post=step_views.undo),
        Page(f"{ONE}/moment", RECORD_READERS, get=origin.show_moment),
    ],
    manual="tasks",
)
