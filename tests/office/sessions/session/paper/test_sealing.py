"""The record of sealing paper ballots."""

import pytest
from msgspec.structs import replace

from hub.meeting.kinds import Form
from hub.meeting.personnel.sheet_counts import ConfirmSheets, EnterSheets
from office.sessions.session.paper.sealing import number_in_words
from office.sessions.session.paper.sheets import PrintRequest, sheet
from office.text.official.prose import words_of
from tests.hub.meeting.personnel.ratings import Personnel, rating
from tests.hub.meeting.sentences import CLERK, SECRETARY
from tests.hub.meeting.voting import PRESENT_80


@pytest.mark.parametrize(
    ("number", "words"),
    [
        (0, "không"),
        (5, "năm"),
        (11, "mười một"),
        (15, "mười lăm"),
        (20, "hai mươi"),
        (81, "tám mươi mốt"),
        (100, "một trăm"),
        (105, "một trăm linh năm"),
    ],
)
def test_numbers_in_words(number, words):
    assert number_in_words(number) == words


def test_the_record_has_the_ballots_returned_for_those_who_may_know():
    hall = Personnel(committee_needed=False).here(PRESENT_80).rated(1, Form.PAPER)
    papers = {"issued": 80, "returned": 75, "valid": 75, "invalid": 0, "lines": (rating(75, 0, 0),)}
    for who in (CLERK, SECRETARY):
        hall.ask(who, EnterSheets(vote=hall.vote_id, **papers))
    hall.ask(SECRETARY, ConfirmSheets(vote=hall.vote_id))

    def printed(vote, *, counts=False):
        request = PrintRequest(
            meeting=hall.meeting, language="vi", now=hall.now, digest="", vote=vote, counts=counts
        )
        return words_of(sheet("sealing", request).blocks)

    assert "Tổng số phiếu: 75\n- Bằng chữ: Bảy mươi lăm" in printed(hall.vote, counts=True)
    assert "Tổng số phiếu: …" in printed(hall.vote)
    assert "Tổng số phiếu: …" in printed(None)
    assert "Tổng số phiếu: 75" in printed(hall.declared().vote)


@pytest.mark.parametrize("key", ["minutes", "sealing"])
@pytest.mark.parametrize(("council", "place"), [("HĐND xã An Hòa", "An Hòa"), ("", "…………")])
def test_the_dateline_has_the_place_if_the_council_names_one(key, council, place):
    meeting = Personnel().meeting
    meeting = replace(meeting, session=replace(meeting.session, council=council))
    request = PrintRequest(meeting=meeting, language="vi", now=meeting.at, digest="")
    assert sheet(key, request).dateline.startswith(f"{place}, ngày ")
