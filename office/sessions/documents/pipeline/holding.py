"""Holds a file with a doubtful secrecy mark until its uploader says whether it is a secret.

A held file is taken out of its rendition, so nothing can show, search or
back it up. A file that nobody uploaded, such as one from the command line, is the clerks' to judge.
"""

from collections.abc import Collection

from sqlalchemy import Connection, select

from office.sessions.documents.content import Remark, page_list
from office.sessions.documents.pipeline.queue import fail
from office.sessions.documents.pipeline.results import delete_pages
from office.sessions.documents.pipeline.tables import unfinished
from office.sessions.documents.tables import renditions

HELD = "pipeline.held"


def held_path(rendition: object) -> str:
    return f"/office/documents/held/{rendition}"


def hold(
    connection: Connection, rendition: int, uploader: str | None, pages: Collection[int]
) -> set[str]:
    """Hold a rendition's file, and delete what was made of it. Return the files to discard."""
    work = unfinished.c.rendition == rendition
    own = select(*renditions.c["source", "pdf"]).filter_by(id=rendition)
    source, shown = connection.execute(own).one()
    converted = connection.scalar(select(unfinished.c.pdf).where(work))
    empty: dict[str, object] = {"pdf": None, "blurred": [], "hiding": None, "trimming": None}
    held = unfinished.update().where(work).values(held_file=source, held_for=uploader, **empty)
    connection.execute(held)
    # One whose scans were read later has been ready before.
    emptied = renditions.update().filter_by(id=rendition)
    connection.execute(emptied.values(state="working", source=None, pdf=None, outline=[]))
    fail(connection, rendition, Remark(HELD, {"pages": page_list(pages)}))
    return {*delete_pages(connection, rendition), *filter(None, (converted, shown))}
