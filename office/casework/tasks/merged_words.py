"""Reads the words of the petitions that are merged into a task's petition.

They are not copied into the task's quote, so that they follow each merge, unmerge and erasure.
"""

from sqlalchemy import Connection

from office.casework.petitions.merged import further_words, merged_into
from office.casework.petitions.store import list_petitions
from office.casework.petitions.tables import petitions
from office.casework.tasks.rules import Source
from office.casework.tasks.tables import Task
from office.kit.subjects import Subject


def merged_words_of(connection: Connection, task: Task) -> list[str]:
    """Return a line for each merged petition whose words differ. Other sources have none."""
    subject = Subject.parse(task.subject)
    if subject.kind != Source.PETITION:
        return []
    return [
        line
        for petition in list_petitions(connection, petitions.c.id == subject.id)
        for line in further_words(petition, merged_into(connection, [petition.id])[petition.id])
    ]
