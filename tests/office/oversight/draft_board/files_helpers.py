"""What `test_files.py` shares with other tests."""

from datetime import date

import pytest
from sqlalchemy import select

from office.kit.rights.tables import post, unit
from office.sessions.documents.access import Reader, select_versions, to_appraise
from office.sessions.documents.dossiers.paths import list_path
from office.sessions.documents.tables import renditions
from tests.office.oversight.draft_board.council import BUDGET

SESSION, LIST, MEMBERS = "/office/sessions/1", list_path(1), ("A10", "A11", "A12")


def render(council):
    with council.change() as tx:
        tx.connection.execute(renditions.update().values(state="ready", pdf=renditions.c.source))


@pytest.fixture
def filed(assigned):
    """Version 1 is the submission, and version 2 the draft."""
    with assigned.change() as tx:
        committee = tx.connection.scalar(select(unit.c.id).filter_by(name=BUDGET))
        held = {"unit": committee, "rank": "member", "title": "", "first_day": date(2020, 1, 1)}
        tx.insert_all(post, [held | {"person": person} for person in MEMBERS])
    assigned.upload("1:file", "To trinh.pdf", "phi cho.pdf")
    assigned.accept("1:file")
    render(assigned)
    return assigned


def appraised_by(council, person):
    reader = Reader(person=person, roles=frozenset(), day=council.today)
    with council.house.office.connect() as connection:
        return sorted(connection.scalars(select_versions(to_appraise(reader))))
