"""A paper is signed in order, numbered once, and keeps its number for ever."""

from datetime import date

import pytest

from hub.errors import UserError
from office.papers.outgoing import operations
from office.papers.outgoing.operations import State
from office.papers.outgoing.series import NORMATIVE, RESOLUTION, next_number
from office.text.official.document import Signer
from tests.office.papers.outgoing.papers import CHAIR, DAY, issued, kept, on, row_of, submitted


def test_signers_sign_in_order_and_only_then_is_there_a_number(office_db):
    with on(office_db) as tx:
        paper = submitted(tx, "minutes:1", signers=(Signer("secretary", "THƯ KÝ", "Hoa"), CHAIR))
        first = next_number(tx.connection, RESOLUTION, DAY)
        for field, before in (("chair", "a"), ("secretary", "b")):
            with pytest.raises(UserError, match="moved_on"):
                operations.add_signature(tx, paper, field, before, kept(tx, "b"))
        operations.add_signature(tx, paper, "secretary", "a", "b")
        with pytest.raises(UserError, match="moved_on"):
            operations.issue(tx, paper, first, "b")
        operations.add_signature(tx, paper, "chair", "b", kept(tx, "c"))
        operations.issue(tx, paper, first, kept(tx, "d"))
    row = row_of(office_db, paper)
    assert (row.state, row.notation, row.day, row.pdf) == (State.ISSUED, "01/NQ-HĐND", DAY, "d")


def test_a_returned_paper_frees_its_subject_and_takes_no_number(office_db):
    with on(office_db) as tx:
        paper = submitted(tx, "minutes:1")
        with pytest.raises(UserError, match="already_submitted"):
            submitted(tx, "minutes:1")
        with pytest.raises(UserError, match="reason_needed"):
            operations.give_back(tx, paper, " ")
        operations.give_back(tx, paper, "Sai tên")
        assert operations.active_edition(tx.connection, "minutes:1") is None
        again = issued(tx, "minutes:1")
    assert row_of(office_db, again).number == 1


def test_each_series_counts_by_itself_and_by_the_year_and_reuses_nothing(office_db):
    with on(office_db) as tx:
        papers = [issued(tx, "a"), issued(tx, "b", NORMATIVE)]
        operations.annul(tx, papers[0], "Ký nhầm bản")
        papers.append(issued(tx, "a"))
    with on(office_db, date(2027, 1, 4)) as tx:
        papers.append(issued(tx, "c", NORMATIVE))
    assert [row_of(office_db, it).notation for it in papers] == [
        *("01/NQ-HĐND", "01/2026/NQ-HĐND", "02/NQ-HĐND", "01/2027/NQ-HĐND")
    ]


def test_a_number_that_another_office_took_meanwhile_is_refused(office_db):
    with on(office_db) as tx:
        paper, seen = submitted(tx, "a"), next_number(tx.connection, RESOLUTION, DAY)
        issued(tx, "b")
        with pytest.raises(UserError, match="number_taken"):
            operations.issue(tx, paper, seen, "a")
