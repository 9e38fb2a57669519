"""Struck words leave row and log; whatever else is rewritten still shows."""

import pytest
from sqlalchemy import func, select

from db.engine import write
from hub.auth.audit import ActingUser
from hub.record.replay import VerificationError
from office.kit.changes import change, history
from office.kit.database.rows import change_digest
from office.kit.database.tables import changed_rows, changes, redactions
from office.kit.database.verify import verify_tables
from office.kit.redaction import redact_rows, redact_texts

pytestmark = pytest.mark.slow

HOA = ActingUser("hoa", "127.0.0.1")


@pytest.fixture
def two(office_db, letters):
    with change(office_db, HOA, 1) as tx:
        return tx.insert(letters, title="Kho đạn", tags=["kho"]), tx.insert(letters, title="Đê")


def rewrite(connection):
    connection.execute(
        changed_rows.update().values(after=func.replace(changed_rows.c.after, "Đê", "Cầu"))
    )


def test_each_strike_leaves_a_log_that_verifies(office_db, letters, two, tmp_path):
    head = verify_tables(office_db, tmp_path).digests
    for blank in ({"title": "…"}, {"tags": []}):
        with change(office_db, HOA, 2) as tx:
            redact_rows(tx, letters.c.id, two[:1], **blank)
    with office_db.connect() as connection:
        kept = [history(connection, letters, one)[0].after for one in two]
    assert [(one["title"], one["tags"]) for one in kept] == [("…", []), ("Đê", None)]
    verified = verify_tables(office_db, tmp_path)
    assert (verified.digests[:1], verified.redacted) == (head, (1,))


@pytest.mark.parametrize(
    "strike",
    [
        lambda tx, table, id: redact_rows(tx, table.c.id, [id], title="…"),
        lambda tx, table, id: redact_texts(tx, table, id, ["title"], lambda _: "…"),
    ],
    ids=["rows", "texts"],
)
def test_a_row_may_be_struck_by_the_change_that_wrote_it(office_db, letters, two, tmp_path, strike):
    with change(office_db, HOA, 2) as tx:
        for one in two:
            tx.update(letters, one, tags=["mật"])
        strike(tx, letters, two[0])
    with office_db.connect() as connection:
        struck, other = (history(connection, letters, one)[1] for one in two)
    assert (struck.before["title"], struck.after["title"], other.after["title"]) == ("…", "…", "Đê")
    assert verify_tables(office_db, tmp_path).redacted == (1,)


def test_the_rest_of_a_struck_change_is_still_guarded(office_db, letters, two, tmp_path):
    with change(office_db, HOA, 2) as tx:
        redact_rows(tx, letters.c.id, two[:1], title="…")
    with write(office_db) as connection:
        rewrite(connection)
    with pytest.raises(VerificationError, match="office_change"):
        verify_tables(office_db, tmp_path)


def test_a_strike_that_was_not_logged_excuses_nothing(office_db, letters, two, tmp_path):
    with write(office_db) as connection:
        rewrite(connection)
        connection.execute(letters.update().filter_by(title="Đê").values(title="Cầu"))
        *head, _ = connection.execute(select(changes)).one()
        rows = connection.execute(select(changed_rows).order_by(changed_rows.c.position))
        connection.execute(
            redactions.insert().values(change=1, digest=change_digest("", head, rows))
        )
    with pytest.raises(VerificationError, match="office_row"):
        verify_tables(office_db, tmp_path)
