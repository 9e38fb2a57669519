"""Counts what an issued version changed, for the tablets' "3 chỗ mới"."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

import msgspec
from sqlalchemy import select

from db.engine import write
from office.documents.compare.breaks import unbroken
from office.documents.compare.clauses import clauses_of, cut_alike
from office.documents.compare.rules import Line, compare, first_page
from office.documents.compare.tables import version_changes
from office.documents.tables import pages, versions
from office.kit.jobs import Job, JobKind

if TYPE_CHECKING:
    from collections.abc import Sequence

    from sqlalchemy import Connection, Row


def changes_of(connection: Connection, wanted: Sequence[int]) -> dict[int, dict[str, int]]:
    """Return `count`, first `page` and the number it is `against`, for versions that have them."""
    rows = connection.execute(select(version_changes).where(version_changes.c.id.in_(wanted)))
    names = ("against", "count", "page")
    return {row["id"]: {name: row[name] for name in names} for row in rows.mappings()}


def texts_of(connection: Connection, rendition: int) -> list[str]:
    """Return the text of each page."""
    own = select(pages.c.text).filter_by(rendition=rendition).order_by(pages.c.number)
    return [text or "" for text in connection.scalars(own)]


def lines_of(old: Sequence[str], new: Sequence[str]) -> list[Line]:
    """Compare two versions by the text of their pages."""
    return compare(*cut_alike(*map(clauses_of, unbroken(old, new))))


def encoded_lines(old: Sequence[str], new: Sequence[str]) -> bytes:
    """Return `lines_of` as a child process hands it over."""
    return msgspec.json.encode(lines_of(old, new))


def _count(job: Job) -> None:
    with job.office.connect() as connection:
        new = connection.execute(select(versions).filter_by(id=job.args["version"])).one()
        if (old := _issued_before(connection, new)) is None:
            return
        texts = texts_of(connection, old.rendition), texts_of(connection, new.rendition)
    if not all(any(side) for side in texts):  # a scan that nobody could read: no claim
        return
    lines = lines_of(*texts)
    counted = {"count": sum(line.counts for line in lines), "page": first_page(lines)}
    with write(job.office) as connection:
        connection.execute(version_changes.delete().filter_by(id=new.id))
        connection.execute(
            version_changes.insert().values(id=new.id, against=old.number, **counted)
        )


def _issued_before(connection: Connection, new: Row[Any]) -> Row[Any] | None:
    earlier = (
        select(versions).filter_by(document=new.document).where(versions.c.number < new.number)
    )
    issued = earlier.where(versions.c.issued_at.is_not(None))
    return connection.execute(issued.order_by(versions.c.number.desc()).limit(1)).first()


COUNT_CHANGES = JobKind("compare.counting", _count)
