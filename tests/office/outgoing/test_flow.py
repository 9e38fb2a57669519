"""A paper is signed in order, numbered once, and keeps its number for ever."""

from datetime import date

import pytest

from hub.meeting.base import Refused
from office.official.document import Signer
from office.outgoing import flow
from office.outgoing.flow import State
from office.outgoing.series import NORMATIVE, RESOLUTION, next_number
from tests.office.outgoing.papers import CHAIR, DAY, issued, kept, on, row_of, submitted


def test_signers_sign_in_order_and_only_then_is_there_a_number(office_db):
    with on(office_db) as c:
        paper = submitted(c, "minutes:1", signers=(Signer("secretary", "THƯ KÝ", "Hoa"), CHAIR))
        first = next_number(c.connection, RESOLUTION, DAY)
        for field, before in (("chair", "a"), ("secretary", "b")):
            with pytest.raises(Refused, match="moved_on"):
                flow.add_signature(c, paper, field, before, kept(c, "b"))
        flow.add_signature(c, paper, "secretary", "a", "b")
        with pytest.raises(Refused, match="moved_on"):
            flow.issue(c, paper, first, "b")
        flow.add_signature(c, paper, "chair", "b", kept(c, "c"))
        flow.issue(c, paper, first, kept(c, "d"))
    row = row_of(office_db, paper)
    assert (row.state, row.notation, row.day, row.pdf) == (State.ISSUED, "01/NQ-HĐND", DAY, "d")


def test_a_returned_paper_frees_its_subject_and_takes_no_number(office_db):
    with on(office_db) as c:
        paper = submitted(c, "minutes:1")
        with pytest.raises(Refused, match="already_submitted"):
            submitted(c, "minutes:1")
        with pytest.raises(Refused, match="reason_needed"):
            flow.give_back(c, paper, " ")
        flow.give_back(c, paper, "Sai tên")
        assert flow.standing(c.connection, "minutes:1") is None
        again = issued(c, "minutes:1")
    assert row_of(office_db, again).number == 1


def test_each_series_counts_by_itself_and_by_the_year_and_reuses_nothing(office_db):
    with on(office_db) as c:
        papers = [issued(c, "a"), issued(c, "b", NORMATIVE)]
        flow.annul(c, papers[0], "Ký nhầm bản")
        papers.append(issued(c, "a"))
    with on(office_db, date(2027, 1, 4)) as c:
        papers.append(issued(c, "c", NORMATIVE))
    assert [row_of(office_db, it).notation for it in papers] == [
        *("01/NQ-HĐND", "01/2026/NQ-HĐND", "02/NQ-HĐND", "01/2027/NQ-HĐND")
    ]


def test_a_number_that_another_office_took_meanwhile_is_refused(office_db):
    with on(office_db) as c:
        paper, seen = submitted(c, "a"), next_number(c.connection, RESOLUTION, DAY)
        issued(c, "b")
        with pytest.raises(Refused, match="number_taken"):
            flow.issue(c, paper, seen, "a")
