"""Keeps the tasks of a split petition's part when the parts are rejoined."""

from sqlalchemy import select

from hub.catalogue import text
from office.casework.petitions.store import PATH
from office.casework.petitions.tables import Petition
from office.casework.tasks import store
from office.casework.tasks.tables import tasks
from office.kit.changes import Change


def follow_rejoined(tx: Change, part: int, original: Petition) -> None:
    """Make the original the source of the tasks that were given from a part."""
    source: store.TaskColumns = {
        "subject": f"petition:{original.id}",
        "source_title": text("vi", "giving.of_petition", code=original.code),
        "source_path": f"{PATH}/{original.id}",
    }
    given = select(tasks.c.id).filter_by(subject=f"petition:{part}")
    for task in tx.connection.scalars(given).all():
        store.amend(tx, task, **source)
