"""Registers the page of a task and its decisions."""

from office.kit.roles import HEARING
from office.kit.slice import Page, Slice
from office.tasks.detail import deciding, origin, page
from office.tasks.records import PATH
from office.tasks.rights import DECIDE, READ

ONE = f"{PATH}/{{id}}"

SLICE = Slice(
    pages=[
        Page(ONE, READ.allowed, get=page.one),
        Page(f"{ONE}/decide/{{step}}", DECIDE.allowed, deciding.form_page, deciding.take),
        Page(f"{ONE}/undo", DECIDE.allowed, post=deciding.undo),
        Page(f"{ONE}/moment", HEARING, get=origin.look_back),
    ],
    manual="task-decisions",
)
