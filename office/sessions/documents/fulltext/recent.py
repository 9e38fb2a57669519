"""Find common terms on PostgreSQL by reading the newest pages.

Its index collects and sorts every match, where SQLite's stops once the list is full. Reading a page
costs as much as collecting hundreds of matches, so it pays only for very common terms.
"""

from typing import Any

from msgspec import Struct
from sqlalchemy import Connection, Select, Text, func, literal_column, select

from office.sessions.documents.fulltext.tables import page_terms

MOST_READ = 200  # pages whose terms are read before the index is asked after all
MOST_PASSED = 20_000  # pages that are looked at to find so many that the reader may see
SAMPLE, SAMPLE_STEP = 12, 25  # spread out, because the pages of one document are alike
COMMON_SHARE = 0.4


class RecentPages(Struct, frozen=True):
    ids: tuple[int, int]
    sample: list[str]

    def often_have(self, terms: list[str]) -> bool:
        """Return whether reading is likely to find the terms sooner than the index."""
        if any(" " in term for term in terms):  # the index has no such term, but a page might
            return False
        having = sum(all(f" {term} " in page for term in terms) for page in self.sample)
        return having > COMMON_SHARE * SAMPLE

    def having(self, rows: Select[Any], terms: list[str]) -> Select[Any]:
        """Narrow `rows`, which select the page's `id`, to the newest with all terms or phrases."""
        rows = rows.add_columns(page_terms.c.terms).where(page_terms.c.id.between(*self.ids))
        newest = rows.order_by(page_terms.c.id.desc()).limit(MOST_READ).subquery()
        names = [column.name for column in newest.c if column.name != "terms"]
        # Appending nothing, behind `OFFSET 0`, decompresses a page once instead of once a term.
        whole = (newest.c.terms + literal_column("''", Text)).label("terms")
        in_order = select(*newest.c[*names], whole).order_by(newest.c.id.desc())
        read = in_order.offset(literal_column("0")).subquery()
        found = [func.strpos(read.c.terms, f" {term} ") > 0 for term in terms]
        return select(*read.c[*names]).where(*found).order_by(read.c.id.desc())


def recent_pages(connection: Connection, span: tuple[int, int] | None) -> RecentPages:
    """Sample the newest pages, of all or between two ids. SQLite needs no sample."""
    if connection.dialect.name == "sqlite":
        return RecentPages((0, 0), [])
    first, last = span or (0, connection.scalar(select(func.max(page_terms.c.id))) or 0)
    ids = range(last, first - 1, -SAMPLE_STEP)[:SAMPLE]
    sample = connection.scalars(select(page_terms.c.terms).where(page_terms.c.id.in_(ids)))
    return RecentPages((max(first, last - MOST_PASSED + 1), last), list(sample))
