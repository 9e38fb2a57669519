"""Deletes the exports that the server still holds of some rows."""

from collections.abc import Callable, Collection, Mapping

from sqlalchemy import Connection, select

from office.kit.files.tables import DISMISSED, files
from office.kit.jobs.tables import jobs
from office.kit.lists.exporter import ExportArgs
from office.kit.registry import job_kinds


def delete_exports(
    connection: Connection, rows: Mapping[str, Collection[int]], mask: Callable[[str], str]
) -> tuple[int, set[str]]:
    """Delete the export jobs that list one of these rows, or whose search words `mask` changes.

    `rows` has ids by the name of their table. Return the number of jobs, and the digests of the
    files that the caller must discard. Those include the exports that their owners have dismissed.
    """
    kinds = [name for name, kind in job_kinds().items() if kind.args is ExportArgs]
    any_table = {id for ids in rows.values() for id in ids}  # earlier releases stored no table
    digests = set(connection.scalars(select(files.c.digest).filter_by(used_at=DISMISSED)))
    deleted = []
    for job in connection.execute(select(jobs).where(jobs.c.kind.in_(kinds))).all():
        table, note = job.args.get("table"), job.args["note"]
        ids = set(rows.get(table, ())) if table else any_table
        searched = note.partition("“")[2].rpartition("”")[0]
        if not ids.isdisjoint(job.args["ids"]) or mask(searched) != searched:
            deleted.append(job.id)
            digests.update(filter(None, [job.outcome and job.outcome["values"].get("digest")]))
    connection.execute(jobs.delete().where(jobs.c.id.in_(deleted)))
    return len(deleted), digests
