"""The paper ballot of a personnel vote names its persons, in the style the council marks it in."""

import pytest
from msgspec.structs import replace

from hub.meeting.kinds import Form
from hub.meeting.personnel.sheet_setup import PrepareConfidenceVote, PrepareRating
from hub.meeting.personnel.sheets import SheetStyle
from office.sessions.session.paper.sheet_minutes import CountingRecord
from office.sessions.session.paper.sheets import PrintRequest, sheet
from office.text.official.document import EMPTY, Ballots, Paragraph, Printout
from office.text.official.files import official_pdf
from tests.hub.meeting.electing import CHIEF, DEPUTY, Electing
from tests.hub.meeting.personnel.ratings import RATED, Personnel, office_holders
from tests.hub.meeting.voting import PRESENT_80
from tests.office.secretariat import read_pdf


def ballot(world: Personnel, copies: int = 2) -> tuple[Printout, Ballots]:
    """Return the paper ballots of the vote the test is about."""
    asked = PrintRequest(
        meeting=world.meeting,
        language="vi",
        now=world.now,
        digest="ab" * 32,
        vote=world.vote,
        copies=copies,
    )
    made = sheet("ballots", asked)
    assert made.ballots is not None
    return made, made.ballots


def elected(style: SheetStyle) -> Electing:
    hall = Electing().planned(CHIEF, DEPUTY, style=style).named("ct", "An")
    hall.named("pct", "Bình", "Chi", "Dũng").listed()
    hall.asked(replace(hall.ballot("ct", "pct"), form=Form.PAPER))
    return hall


def rated(persons: int) -> Personnel:
    prepare = PrepareRating(title=RATED, persons=office_holders(persons), form=Form.PAPER)
    return Personnel().here(PRESENT_80).asked(prepare)


def pages(made: Printout) -> list[str]:
    """Return the words of every page, read by a programme that is not ours."""
    found = read_pdf(official_pdf(made), "-layout").split("\f")
    return [" ".join(page.split()) for page in found if page.strip()]


def test_who_is_ticked_has_two_boxes_under_the_post_stood_for() -> None:
    made, paper = ballot(elected(SheetStyle.TICK))
    assert made.kind == "PHIẾU BẦU"
    assert [one.title for one in paper.sections] == [
        "Chủ tịch UBND: chọn một người",
        "Phó Chủ tịch UBND: chọn không quá 2 người",
    ]
    assert paper.sections[1].table.heads[2:] == ("Đồng ý", "Không đồng ý")
    assert [row[1] for row in paper.sections[1].table.rows] == ["Bình", "Chi", "Dũng"]
    assert all(row[2:] == (EMPTY, EMPTY) for one in paper.sections for row in one.table.rows)
    [page] = pages(made)
    assert page.count("PHIẾU BẦU") == page.count("Dũng") == 2


def test_where_names_are_struck_out_there_is_no_box() -> None:
    made, paper = ballot(elected(SheetStyle.STRIKE))
    assert [len(one.table.heads) for one in paper.sections] == [2, 2]
    assert "Gạch ngang cả họ và tên" in paper.hint
    assert "Bình" in pages(made)[0]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("persons", "copies", "sheets"), [(3, 4, 2), (12, 2, 2), (30, 3, 3), (60, 2, 4)]
)
@pytest.mark.no_cover
def test_persons_take_the_room_they_need(persons: int, copies: int, sheets: int) -> None:
    made, paper = ballot(rated(persons), copies)
    found = pages(made)
    assert len(found) == sheets
    everything = " ".join(found)
    assert everything.count("PHIẾU LẤY PHIẾU TÍN NHIỆM") == copies
    assert everything.count(f"Trần Thị Ngọc Bích {persons}, Ủy viên") == copies
    assert paper.choices == ()


def test_a_confidence_ballot_says_that_a_wrong_line_voids_only_itself() -> None:
    world = Personnel().here(PRESENT_80)
    two = PrepareConfidenceVote(title="Bỏ phiếu", persons=office_holders(1), form=Form.PAPER)
    made, paper = ballot(world.asked(two))
    assert made.kind == "PHIẾU BỎ PHIẾU TÍN NHIỆM"
    assert paper.sections[0].table.heads[2:] == ("Tín nhiệm", "Không tín nhiệm")
    assert "thì không tính cho người hoặc chức vụ đó" in paper.hint
    assert "cả phiếu không hợp lệ" not in ballot(rated(1))[1].hint


@pytest.mark.slow
@pytest.mark.parametrize(("title", "more"), [("Bầu cử", ""), ("Bầu lại", ". Bầu lại")])
def test_a_second_round_names_its_round_and_the_seats_left(title: str, more: str) -> None:
    hall = Electing().planned(DEPUTY).named("pct", "Bình", "Chi", "Dũng").listed()
    hall.round("pct").result(yxx=80)
    hall.asked(replace(hall.ballot("pct"), form=Form.PAPER, title=title))
    asked = PrintRequest(
        meeting=hall.meeting, language="vi", now=hall.now, digest="ab", vote=hall.vote
    )
    heading = f"Vòng 2, bầu 1 người: Phó Chủ tịch UBND{more}"
    assert sheet("minutes", asked).title == heading
    assert heading in pages(ballot(hall)[0])[0]


def test_the_counting_record_says_that_age_decided() -> None:
    hall = Electing(election_tie="older").planned(DEPUTY)
    hall.named("pct", "An", born="1970-01-01").named("pct", "Bình", born="1975-05-05")
    hall.named("pct", "Chi", born="1972-02-02").listed().round("pct")
    hall.result(yyx=28, yxy=28, xyy=24)
    conclusions = CountingRecord(hall.meeting, hall.vote, "vi", counts=False).outcome()
    assert Paragraph("- Bình: Bằng phiếu với người trúng cử nhưng ít tuổi hơn") in conclusions


def test_a_ballot_with_over_a_hundred_names_is_typeset_once() -> None:
    names = [f"Trần Thị Ngọc Bích {number}" for number in range(101)]
    for count, copies in ((100, 80), (101, 1)):
        hall = Electing().planned(DEPUTY).named("pct", *names[:count]).listed().round("pct")
        assert ballot(hall, 80)[1].copies == copies
