"""The store: hours, versions, withdrawal and erasure."""

from datetime import date

import pytest
from msgspec.structs import replace
from sqlalchemy import event, select

from hub.errors import UserError
from office.kit.changes import change
from office.public.publishing import editions, secrecy, tables
from office.sessions.documents.tables import paper_items
from tests.hub.auth.hall import THE_HUB


def draft(words: str, **more) -> editions.EditionDraft:
    return editions.EditionDraft(title=words, day=date(2026, 12, 8), content=words, **more)


def publish(office, now: int, words: str, shows_at: int = 0) -> int:
    with change(office, THE_HUB, now) as tx:
        return editions.publish(tx, "notes", "a", draft(words), shows_at)


def read(office, now: int, version: int = 0, key: str = "a") -> str | None:
    with office.connect() as connection:
        found = editions.one(connection, "notes", key, now, str, version)
    return found and found.content


def stamp(office, now: int) -> str:
    with office.connect() as connection:
        return editions.stamp(connection, now)


def test_a_version_shows_from_its_hour_and_earlier_ones_stay(office_db) -> None:
    assert [publish(office_db, now, "một") for now in (10, 11)] == [1, 1]
    assert [publish(office_db, 20, *it) for it in (("nhầm", 40), ("hai", 50))] == [2, 2]
    assert [read(office_db, now) for now in (9, 49, 50)] == [None, "một", "hai"]
    assert [read(office_db, 49, 2), read(office_db, 50, 1)] == [None, "một"]
    assert [read(office_db, 50, 10**30), read(office_db, 50, key="a\0")] == [None, None]
    assert stamp(office_db, 21) == stamp(office_db, 49) != stamp(office_db, 50)
    with office_db.connect() as connection:
        listed = [editions.every(connection, "notes", now, str) for now in (49, 50)]
    assert [[one.version for one in found] for found in listed] == [[1], [2]]


def test_a_thousand_are_published_in_a_few_statements_and_all_or_none(office_db) -> None:
    publish(office_db, 10, "một")
    publish(office_db, 11, "chờ", 50)
    drafts = {str(number): draft(f"số {number}") for number in range(999)} | {"a": draft("hai")}
    with pytest.raises(TypeError), change(office_db, THE_HUB, 20) as tx:
        editions.publish_all(tx, "notes", drafts | {"last": replace(draft(""), content=object())})
    assert [read(office_db, 20, key=key) for key in ("0", "a")] == [None, "một"]

    statements = []
    with change(office_db, THE_HUB, 20) as tx:
        event.listen(tx.connection, "before_execute", lambda *args: statements.append(args[1]))
        numbers = editions.publish_all(tx, "notes", drafts)
        assert len(statements) <= 20
    assert numbers == dict.fromkeys(drafts, 1) | {"a": 2}
    assert [read(office_db, 60, key=key) for key in ("0", "998", "a")] == ["số 0", "số 998", "hai"]
    with change(office_db, THE_HUB, 30) as tx:
        assert editions.publish_all(tx, "notes", drafts) == numbers
        states = tx.connection.scalars(select(tables.acts.c.state).filter_by(at=20)).all()
    assert (tx.id, states.count("published"), states.count("withdrawn")) == (0, 1000, 1)


def test_what_is_withdrawn_never_comes_back(office_db) -> None:
    publish(office_db, 10, "một")
    publish(office_db, 20, "chờ", 50)
    before = stamp(office_db, 30)
    with change(office_db, THE_HUB, 30) as tx:
        editions.withdraw(tx, "notes", "a")
    assert (read(office_db, 60), stamp(office_db, 30) == before) == (None, False)
    assert (publish(office_db, 70, "một"), read(office_db, 70, 1)) == (2, None)


def test_a_secret_leaves_no_edition_in_any_state(office_db) -> None:
    with change(office_db, THE_HUB, 10) as tx:
        editions.publish(tx, "notes", "a", draft("mật 1", items=[(1, "x")]))
        editions.withdraw(tx, "notes", "a")
        editions.publish(tx, "notes", "a", draft("mật 2", items=[(1, "x")]), 50)
        editions.prepare(tx.connection, "notes", "a", draft("mật 3", items=[(1, "x")]))
        editions.publish(tx, "notes", "b", draft("kỳ khác", items=[(2, "x")]))
        tx.insert(paper_items, session=1, item="x")
        secrecy.on_made_secret(tx, 1, {"x"})
        assert "mật" not in str([*map(tuple, tx.connection.execute(tables.editions.select()))])
        with pytest.raises(UserError):
            secrecy.refuse_secrets(tx.connection, draft("mật 4", items=[(1, "x")]))
    assert [read(office_db, 60, key=key) for key in "ab"] == [None, "kỳ khác"]
