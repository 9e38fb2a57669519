"""An index on the tasks for the views."""

from sqlalchemy import Index

from office.casework.tasks.tables import tasks

# The figures of bodies are counted from this index alone, without sorting the tasks.
Index("ix_task_body", *tasks.c["body", "body_order", "status", "due", "first_due", "done_on"])
