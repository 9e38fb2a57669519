"""Results are read as decisions about people."""

import pytest
from msgspec.structs import replace

from hub.meeting.people import Person
from hub.meeting.state.election_state import Post
from hub.meeting.state.meeting import Meeting
from office.decisions.personnel.rules import (
    Action,
    Office,
    authority_of,
    files_for,
    find_person,
    office_of,
    parse_relief,
    ratifier_of,
    read_decisions,
)
from tests.office.decisions.personnel.council import COUNCIL_CHAIR, Hall

RELIEF = "Miễn nhiệm chức vụ Phó Chủ tịch UBND tỉnh đối với bà Lê Thị Hoa"


@pytest.mark.parametrize(
    ("title", "action", "post", "names"),
    [
        (RELIEF, Action.RELIEVE, "Phó Chủ tịch UBND tỉnh", ("Lê Thị Hoa",)),
        (
            "Biểu quyết  bãi nhiệm Ủy viên UBND, đối với ông An Nguyên, Giám đốc Sở và bà Vi Hà.",
            Action.REMOVE,
            "Ủy viên UBND",
            ("An Nguyên", "Vi Hà"),
        ),
        (
            "Cho từ chức Trưởng Ban Pháp chế đối với Hồ An (Tổ 1, xã Bắc) do sức khỏe",
            Action.RESIGN,
            "Trưởng Ban Pháp chế",
            ("Hồ An (Tổ 1, xã Bắc)",),
        ),
        (
            "Cho ông Hồ An thôi giữ chức vụ Chủ tịch UBND",
            Action.RETIRE,
            "Chủ tịch UBND",
            ("Hồ An",),
        ),
        (
            "Thông qua Nghị quyết về việc cho thôi làm nhiệm vụ đại biểu HĐND đối với ông Hồ An",
            Action.RELEASE,
            "đại biểu HĐND",
            ("Hồ An",),
        ),
    ],
)
def test_a_title_names_who_leaves_which_post(title, action, post, names):
    relief = parse_relief(title)
    assert (relief.action, relief.post, relief.names) == (action, post, names)


@pytest.mark.parametrize(
    ("post", "office"),
    [
        ("Chức vụ Chủ tịch Hội đồng nhân dân xã khóa II", Office.CHAIR),
        ("Phó Chủ tịch Thường trực HĐND tỉnh", Office.VICE_CHAIR),
        ("Uỷ viên Uỷ ban nhân dân", Office.EXECUTIVE_MEMBER),
        ("Phó Trưởng Ban Pháp chế", Office.OTHER),
        ("Hội thẩm nhân dân", Office.OTHER),
    ],
)
def test_kinds_of_post(post, office):
    assert office_of(post) is office


@pytest.mark.parametrize(
    ("title", "files"),
    [
        ("Miễn nhiệm và bầu bổ sung Ủy viên UBND", ["election", "relief"]),
        ("Bãi nhiệm đại biểu HĐND", ["unseating"]),
        ("Cho thôi làm nhiệm vụ đại biểu", ["release"]),
        ("Lấy phiếu tín nhiệm người giữ chức vụ do HĐND bầu (bỏ phiếu kín)", []),
        ("Bầu Ban kiểm phiếu", []),
        ("Kết quả bầu cử đại biểu", []),
    ],
)
def test_the_file_that_an_item_needs(title, files):
    assert files_for(title) == files


def test_only_the_elected_are_decided_on_and_an_annulled_result_falls():
    hall = Hall().elects(COUNCIL_CHAIR, "A7", in_favour=42)
    assert read_decisions(hall.meeting) == ([], [])
    [decision], _ = read_decisions(hall.round("ct").result(y=43).meeting)
    assert (decision.person.id, decision.in_favour, decision.total) == ("A7", 43, 85)
    assert (decision.item, str(decision.day), decision.stands) == ("9", "2026-11-30", True)
    assert read_decisions(hall.annuls().meeting)[0] == [replace(decision, stands=False)]


def test_a_resolution_decides_only_if_no_vote_has_before():
    resolution = f"Thông qua Nghị quyết về việc {RELIEF}"
    [alone], _ = read_decisions(Hall().adopts(resolution).meeting)
    assert (alone.action, alone.person.id) == (Action.RELIEVE, "A7")
    hall = Hall().adopts(RELIEF)
    relief = hall.vote_id
    hall.adopts(resolution, "3").adopts("Nghị quyết về việc miễn nhiệm", "2")
    decisions, unclear = read_decisions(hall.meeting)
    assert ([decision.vote for decision in decisions], unclear) == ([relief], [])


def test_votes_that_give_no_decision():
    hall = Hall().adopts(RELIEF, in_favour=42).adopts("Thông qua danh sách miễn nhiệm")
    assert read_decisions(hall.meeting) == ([], [])
    hall.adopts("Miễn nhiệm hai Ủy viên UBND")
    hall.adopts("Bãi nhiệm đại biểu HĐND đối với bà Lê Thị Hoa", in_favour=56)
    decisions, unclear = read_decisions(hall.meeting)
    assert (decisions, len(unclear)) == ([], 2)
    hall.adopts("Bãi nhiệm tư cách đại biểu đối với ông Không Có", None, in_favour=57)
    [unseated], _ = read_decisions(hall.meeting)
    assert (unseated.office, unseated.person, unseated.item) == (Office.DELEGATE, None, "")


def test_who_ratifies_at_each_level():
    [chair], _ = read_decisions(Hall().elects(COUNCIL_CHAIR, "A7").meeting)

    def authorities(**changes):
        decision = replace(chair, **changes)
        return [authority_of(decision, commune=commune) for commune in (False, True)]

    assert authorities() == ["Ủy ban Thường vụ Quốc hội", "Thường trực Hội đồng nhân dân tỉnh"]
    executive = ["Thủ tướng Chính phủ", "Chủ tịch Ủy ban nhân dân tỉnh"]
    assert authorities(post="Phó Chủ tịch UBND", action=Action.REMOVE) == executive
    city = "Thường trực HĐND thành phố Huế"
    assert authorities(approved_by=city) == ["Ủy ban Thường vụ Quốc hội", city]
    assert ratifier_of(replace(chair, action=Action.RESIGN)) == ""
    assert ratifier_of(replace(chair, post="Ủy viên UBND", approved_by="Thủ tướng")) == ""
    other = Post(id="x", name="Chánh Văn phòng", approved_by="Tỉnh ủy")
    assert authorities(post=other.name, approved_by=other.approved_by) == ["Tỉnh ủy"] * 2


def test_a_candidate_born_on_another_day_is_not_the_listed_namesake():
    listed = Person(id="A1", name="Lê Thị Hòa", born="1963-02-01")
    meeting = Meeting(people={"A1": listed})
    assert find_person(meeting, "Lê Thị Hoà", "1963-02-01") == listed
    assert find_person(meeting, "Lê Thị Hòa", "1994-02-01") is None
