"""A petition's number, steps and lateness."""

from datetime import date

import pytest
from sqlalchemy import Engine, select

from hub.errors import UserError
from office.casework.petitions import store
from office.casework.petitions.rules import Source, State, days_late, deadline_code
from office.casework.petitions.tables import petitions
from office.kit.changes import change
from tests.hub.auth.hall import THE_HUB

DAY, DUE, LATER = date(2026, 11, 2), date(2026, 12, 2), date(2026, 12, 5)
SAID = {"text": "Đề nghị sửa cầu.", "received": DAY, "source": Source.COUNTER}


def test_petitions_are_numbered_and_take_no_step_out_of_turn(office_db: Engine) -> None:
    with change(office_db, THE_HUB, 0) as tx:
        first, second = store.add(tx, **SAID), store.add(tx, **SAID)
        store.move(tx, second, State.CLASSIFIED, body="Sở Xây dựng")
        with pytest.raises(UserError, match="moved_on"):
            store.move(tx, first, State.ANSWERED)
        row = store.load_petition(tx.connection, second)
        words = tx.connection.scalar(select(petitions.c.words).filter_by(id=second))
    assert row.code == "KN-0002"
    assert "so xay dung" in words


@pytest.mark.parametrize(("state", "late"), [(State.SENT, 3), (State.ANSWERED, 0)])
def test_only_an_answer_that_is_owed_is_late(office_db: Engine, state: State, late: int) -> None:
    with change(office_db, THE_HUB, 0) as tx:
        store.add(tx, **SAID, state=state, due=DUE)
        found = [
            len(tx.connection.execute(select(petitions).where(store.overdue(day))).all())
            for day in (DUE, LATER)
        ]
    assert days_late(state, DUE, LATER) == late
    assert found == [0, bool(late)]


def test_a_ministry_has_a_limit_of_its_own() -> None:
    assert deadline_code("central") != deadline_code("commune") == deadline_code("province")
