"""Imports tasks from a file. Whoever imports a task follows it up, as if they had given it."""

from collections.abc import Mapping
from typing import Any

import msgspec
from sqlalchemy import select

from hub.clock import localtime
from hub.web.requests import PageRequest
from office.casework.petitions.directory import Directory
from office.casework.petitions.importing.spellings import Spellings
from office.casework.tasks.giving.bodies import Bodies
from office.casework.tasks.importing.forms import RowForm, schema
from office.casework.tasks.importing.reader import TaskReader, likeness_of
from office.casework.tasks.importing.records import OldTask, add_old_task
from office.casework.tasks.permissions import GIVE, READ, readable
from office.casework.tasks.rules import Source
from office.casework.tasks.store import COUNTED, PATH
from office.casework.tasks.tables import tasks
from office.kit.changes import Change
from office.kit.council.workspace_sql import in_workspace
from office.kit.imports.importer import Importer
from office.kit.rights import Actor, actor_of


class TaskImporter(Importer):
    def reader(self, request: PageRequest) -> TaskReader:
        """Return the reader of a file, which knows the stored tasks and so can find duplicates."""
        query = select(*tasks.c["subject", "code", "title", "body"])
        stored = request.db.execute(query.where(readable(actor_of(request)), COUNTED)).all()
        directory = Directory(request.db)
        subjects = {task.subject for task in stored}
        codes = {likeness_of(task.title, task.body): task.code for task in stored}
        spellings = Spellings(directory, bodies=tuple(sorted({task.body for task in stored})))
        language = request.user.language
        return TaskReader(schema(), RowForm, language, subjects, codes, request.today, spellings)

    def add_all(self, tx: Change, actor: Actor, records: list[Any]) -> None:
        """Store the tasks that were read. One that was imported before is skipped unless forced."""
        bodies = Bodies(tx.connection, localtime(tx.now).date())
        for values, forced in records:
            old = msgspec.json.decode(values, type=OldTask)
            same = select(tasks.c.id).filter_by(subject=old.subject)
            if forced or not tx.connection.scalar(same.where(in_workspace(tasks), COUNTED)):
                add_old_task(tx, bodies, old)

    def is_imported(self, row: Mapping[str, Any]) -> bool:
        return bool(row["source"] == Source.IMPORTED)


IMPORTER = TaskImporter(
    name="tasks",
    path=PATH,
    table=tasks,
    form=RowForm,
    read=READ,
    write=GIVE,
    hint="tasks.import_about",
)
