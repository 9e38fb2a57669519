"""Every change is logged, a stale one is refused, and undo overwrites nobody's work."""

from concurrent.futures import ThreadPoolExecutor
from datetime import date

import pytest
from sqlalchemy import select

from hub.auth.audit import ActingUser
from hub.errors import UserError
from office.kit.changes import Stale, change, history, version

HOA, NAM = ActingUser("hoa", "127.0.0.1"), ActingUser("nam", "127.0.0.1")
WHOLE = {"title": "Đê sông Trầm", "due": date(2026, 12, 2), "seal": b"\0\xff", "tags": ["đê"]}


def rows(engine, table):
    with engine.connect() as connection:
        return connection.execute(select(table).order_by(table.c.id)).all()


def undo(engine, by, change_id):
    with change(engine, by, 9) as tx:
        tx.undo(change_id)


def test_history_says_who_when_before_and_after(office_db, letters):
    with change(office_db, HOA, 1) as tx:
        letter = tx.insert(letters, **WHOLE)
    with change(office_db, NAM, 2) as idle:
        idle.update(letters, letter, **WHOLE)
    with change(office_db, NAM, 3) as tx:
        tx.update(letters, letter, urgent=True)
        tx.delete(letters, letter)
    with pytest.raises(Stale, match="gone"), change(office_db, HOA, 4) as tx:
        tx.update(letters, letter, urgent=False)
    first = WHOLE | {"id": letter, "answers": None, "urgent": False}
    second = first | {"urgent": True}
    with office_db.connect() as connection:
        told = [(r.actor, r.at, r.before, r.after) for r in history(connection, letters, letter)]
    assert told == [("hoa", 1, None, first), ("nam", 3, first, second), ("nam", 3, second, None)]
    assert idle.id == 0


def test_of_clerks_who_save_the_same_version_at_once_one_wins(office_db, letters):
    with change(office_db, HOA, 1) as tx:
        letter = tx.insert(letters, **WHOLE)
    with office_db.connect() as connection:
        shown = version(connection, letters, letter)

    def save(title):
        try:
            with change(office_db, NAM, 2) as tx:
                tx.expect(letters, letter, shown)
                tx.update(letters, letter, title=title)
        except Stale:
            return None
        return title

    with ThreadPoolExecutor(6) as pool:
        saved = [title for title in pool.map(save, "abcdef") if title]
    assert saved == [row.title for row in rows(office_db, letters)]


def test_undo_takes_back_a_whole_change_once_and_only_for_its_author(office_db, letters):
    with change(office_db, HOA, 1) as tx:
        first, second = tx.insert(letters, **WHOLE), tx.insert(letters, title="b")
    before = rows(office_db, letters)
    with change(office_db, HOA, 2) as tx:
        tx.delete(letters, first)
        tx.update(letters, second, title="c")
        tx.update(letters, second, answers=tx.insert(letters, title="b"))
    with pytest.raises(UserError, match="not_yours"):
        undo(office_db, NAM, tx.id)
    undo(office_db, HOA, tx.id)
    assert rows(office_db, letters) == before
    with pytest.raises(UserError, match="undone"):
        undo(office_db, HOA, tx.id)


def test_undo_refuses_while_a_colleague_has_changed_deleted_or_used_a_row(office_db, letters):
    with change(office_db, HOA, 1) as mine:
        letter = mine.insert(letters, title="a")
        mine.insert(letters, title="b")
    for act in (
        lambda tx: tx.update(letters, letter, urgent=True),
        lambda tx: tx.delete(letters, letter),
        lambda tx: tx.insert(letters, answers=letter),
    ):
        with change(office_db, NAM, 2) as theirs:
            act(theirs)
        before = rows(office_db, letters)
        with pytest.raises(Stale, match="changed_since"):
            undo(office_db, HOA, mine.id)
        assert rows(office_db, letters) == before
        undo(office_db, NAM, theirs.id)
    undo(office_db, HOA, mine.id)
    assert rows(office_db, letters) == []
