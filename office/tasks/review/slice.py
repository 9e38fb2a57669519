"""Registers the hooks and the job that mark tasks. The decisions are steps of a task's page."""

from office.kit.slice import Slice
from office.tasks.review import hooks, queries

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
    changed=hooks.on_change,
    source_tables={"resolution": RESOLUTION_TABLES},
    dependents=queries.open_tasks,
    signing_notes=queries.signing_notes,
)
