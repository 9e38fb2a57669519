"""Which paper the portal names beside one that was corrected."""

import pytest

from office.papers.outgoing.series import MINUTES
from office.public.publishing.papers import corrections
from tests.office.papers.outgoing.papers import issued, on, row_of


@pytest.mark.parametrize(
    ("subject", "correction"),
    [
        ("minutes:1", "minutes:1:correction:1"),
        ("proceedings:2:conclusions", "proceedings:2:conclusions:replaces-{id}"),
    ],
)
def test_a_meetings_paper_is_marked_by_its_correction(office_db, subject, correction):
    with on(office_db) as tx:
        issued(tx, "minutes:3", MINUTES)
        original = issued(tx, subject, MINUTES)
        assert corrections(tx.connection) == {}
        letter = issued(tx, correction.format(id=original), MINUTES)
        marks = {id: mark.notation for id, mark in corrections(tx.connection).items()}
    assert marks == {original: row_of(office_db, letter).notation}
