"""A slice's rows are found alike on both databases, as they are now, by those who may."""

from collections.abc import Iterator
from random import Random

import pytest
import sqlalchemy as sa

from db.tables import office
from hub.auth.audit import ActingUser
from office.kit.changes import change
from office.kit.search import index
from office.kit.search.rules import parse
from office.kit.search.sources import Hit, TableSearch
from office.kit.search.tables import search_terms
from office.kit.slice import Slice
from tests.office.kit.search.helpers import FOUND, MISSED, TEXT, TITLE

BY = ActingUser("C1", "")


@pytest.fixture
def memos(office_db: sa.Engine, monkeypatch: pytest.MonkeyPatch) -> Iterator[TableSearch]:
    columns = (sa.Column(name, sa.Text, default="") for name in ("title", "text", "owner"))
    table = sa.Table("memo", office, sa.Column("id", sa.Integer, primary_key=True), *columns)
    table.create(office_db)
    source = TableSearch(
        "", table, lambda row: Hit(row.title, "", row.text), lambda _: table.c.owner == ""
    )
    monkeypatch.setattr(index, "secrecy_slices", lambda: [Slice(search=[source])])
    yield source
    office.remove(table)


def titles(engine: sa.Engine, source: TableSearch, typed: str) -> list[str]:
    with engine.connect() as connection:
        found = index.find_matches(connection, source, parse(typed), source.visible(None))
    return [hit.title for hit, _ in found]


def test_the_index_finds_what_the_rules_say(office_db: sa.Engine, memos: TableSearch) -> None:
    endless = "".join(Random(1).choices("abcđêơ", k=20_000))
    with change(office_db, BY, 1) as tx:
        tx.insert(memos.table, title=TITLE, text=f"{TEXT} {endless}")
    assert tuple(one for one in (*FOUND, *MISSED) if titles(office_db, memos, one)) == FOUND


def test_the_index_follows_changes_and_undo(office_db: sa.Engine, memos: TableSearch) -> None:
    with change(office_db, BY, 1) as tx:
        id = tx.insert(memos.table, title="Kè")
        tx.update(memos.table, id, title="Cầu")
    assert (titles(office_db, memos, "ke"), titles(office_db, memos, "cau")) == ([], ["Cầu"])
    with change(office_db, BY, 2) as deletion:
        deletion.delete(memos.table, id)
        assert deletion.connection.execute(search_terms.select()).all() == []
    with change(office_db, BY, 3) as tx:
        tx.undo(deletion.id)
    assert titles(office_db, memos, "cau") == ["Cầu"]


def test_the_cap_drops_the_worst_and_counts_no_hidden_row(
    office_db: sa.Engine, memos: TableSearch, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(index, "MAX_HITS", 3)
    with change(office_db, BY, 1) as tx:
        tx.insert(memos.table, title="Kè")
        tx.insert(memos.table, title="Đơn", text="kè")
        for number in range(4):
            tx.insert(memos.table, title=f"Tờ {number}", text="kế hoạch")
            tx.insert(memos.table, title="Kè kín", owner="S1")
    assert titles(office_db, memos, "kè") == ["Kè", "Đơn", "Tờ 3"]
    assert titles(office_db, memos, "ke") == ["Kè", "Tờ 3", "Tờ 2"]
