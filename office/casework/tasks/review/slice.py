"""Registers the hooks and the job that mark tasks. The decisions are steps of a task's page."""

from office.casework.tasks.passages import SOURCE_TABLES
from office.casework.tasks.review import hooks, queries
from office.kit.changes import CHANGED
from office.kit.hooks import DEPENDENTS
from office.kit.slice import Slice
from office.papers.outgoing.hooks import SIGNING_NOTES

RESOLUTION_TABLES = (
    "resolution",
    "resolution_relation",
    "resolution_link",
    "resolution_entered",
    "resolution_stage",
    "resolution_reading",
)

SLICE = Slice(
    jobs=[hooks.SWEEP],
    hooks=[
        CHANGED.implement(hooks.on_change),
        SOURCE_TABLES.implement({"resolution": RESOLUTION_TABLES}),
        DEPENDENTS.implement(queries.open_tasks),
        SIGNING_NOTES.implement(queries.signing_notes),
    ],
)
