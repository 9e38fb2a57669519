"""Numbers, names and signers of the next session, and programmes as clerks type them."""

import pytest

from hub.meeting.people import Person, Role
from hub.meeting.state.meeting import Session
from office.next_session.programme import read_programme
from office.next_session.rules import (
    name_like,
    number_in,
    ordinal_words,
    outgoing_person,
    typed_chair,
    used_numbers,
    with_signers,
)
from office.roster.rules import Delegate
from office.session.importing.by_hand import for_later_session
from tests.hub.meeting.sentences import plan
from tests.office.members.council import council


def test_every_ordinal_is_read_back():
    assert all(number_in(f"Kỳ họp thứ {ordinal_words(n)}") == n for n in range(1, 100))


def test_numbers_count_within_their_term():
    sessions = [
        Session(number="31", term="X (2021-2026)"),
        Session(name="Kỳ họp thứ 30 HĐND xã An khóa X", starts="2026-05-01"),
        Session(name="Kỳ họp thứ 29", starts="2025-12-01"),
        Session(name="Kỳ họp thứ nhất", starts="2026-04-01"),
        Session(number="thứ hai", term="Khóa 11"),
        Session(number="03", term="2026 - 2031"),
    ]
    assert used_numbers(sessions, "XI (2026-2031)", "2026-03-15") == {1, 2, 3}


@pytest.mark.parametrize(
    ("previous", "number", "expected"),
    [
        ("", 1, "Kỳ họp thứ nhất"),
        ("Kỳ họp thứ 7 (chuyên đề)", 8, "Kỳ họp thứ 8"),
        ("Kỳ họp thứ Mười bốn", 15, "Kỳ họp thứ Mười lăm"),
        ("Kỳ họp thứ hai mươi", 21, "Kỳ họp thứ hai mươi mốt"),
        ("Kỳ họp thứ 31, HĐND xã Cũ khóa X", 1, "Kỳ họp thứ nhất, HĐND xã An khóa XI"),
    ],
)
def test_a_name_keeps_the_style_of_the_last(previous, number, expected):
    assert name_like(previous, number, "Hội đồng nhân dân xã An", "XI (2026-2031)") == expected


def test_a_new_secretary_replaces_a_delegate_but_not_the_offices_own():
    def secretaries(plan):
        return [person.id for person in plan.people if Role.SECRETARY in person.roles]

    first = with_signers(council(), council().people[3], "A5")
    assert (first.presiding, first.people[3].roles) == ("A4", (Role.DELEGATE, Role.PRESIDIUM))
    assert secretaries(with_signers(first, first.people[0], "A6")) == ["A6", "S1"]
    assert secretaries(with_signers(first, first.people[0], "S1")) == ["S1", "A5"]


@pytest.mark.parametrize(
    "pasted",
    [
        "Khai mạc\nBáo cáo thu, chi\n\nBế mạc",
        "1. Khai mạc\n2. Báo cáo thu, chi\n3. Bế mạc",
        "Khai mạc\n- Báo cáo thu, chi\nBế mạc",
        "Khai mạc\n1. Báo cáo thu, chi\n2. Bế mạc",
        "1. Khai mạc\n2. Báo cáo thu, chi\nBế mạc",
        "1. Khai mạc\nBáo cáo thu, chi\n2. Bế mạc",
        "1.\tKhai mạc\nBáo cáo thu, chi\n2.\tBế mạc",
        "1. Khai mạc\n2. Báo cáo\nthu, chi\n3. Bế mạc",
        "7h30 Khai mạc\nBáo cáo thu, chi\n14h00\nBế mạc",
        "HĐND TỈNH A\nCHƯƠNG TRÌNH\nĐịa điểm: A\n1. Khai mạc\nBáo cáo thu, chi\n2. Bế mạc",
        "Buổi sáng\n1. Khai mạc\nBáo cáo thu, chi\nGiải lao\nBuổi chiều\n2. Bế mạc",
        "CHƯƠNG TRÌNH\nKỳ họp thứ 5\n1. Khai mạc\n2. Báo cáo thu, chi\n3. Bế mạc",
        "Chương trình kỳ họp\nKhai mạc\nBáo cáo thu, chi\nBế mạc",
        "Buổi sáng\nKhai mạc\nBáo cáo thu, chi\nBuổi chiều\nBế mạc",
        "7h30 Khai mạc\n8h00 Báo cáo thu, chi\n14h00 Bế mạc",
        "TT\tNội dung\n1\tKhai mạc\n2\tBáo cáo thu, chi\n3\tBế mạc",
        "1.\tKhai mạc\n2.\tBáo cáo thu, chi\n3.\tBế mạc",
    ],
)
def test_no_line_of_a_programme_is_lost_and_no_day_is_asked_for(pasted):
    reading = read_programme(pasted, "2027-03-04")
    assert [item.title for item in reading.plan.agenda] == [
        "Khai mạc",
        "Báo cáo thu, chi",
        "Bế mạc",
    ]
    assert {str(sitting.date) for sitting in reading.plan.sittings} == {"2027-03-04"}
    assert reading.acceptable


def test_lines_without_a_number_are_items_wherever_they_stand():
    lines = ["Bí thư nói chuyện", "1. Khai mạc", "Dự thảo Nghị quyết về học phí"]
    lines += ["Chất vấn và trả lời chất vấn", "2. Bế mạc"]
    agenda = read_programme("\n".join(lines), "2027-03-04").plan.agenda
    assert [item.title for item in agenda] == [line.split(". ")[-1] for line in lines]


def test_a_programme_may_have_one_item():
    (item,) = read_programme("Thông qua Nghị quyết về chợ", "2027-03-04").plan.agenda
    assert item.kind == "vote"


def test_the_outgoing_chair_is_a_delegate_only_if_re_elected():
    assert outgoing_person(plan(), Delegate(person="A1", name="An")).mandate
    guest = outgoing_person(plan(), typed_chair("Bà Lê Thị Cũ", "CT026"))
    assert (guest.name, guest.sex, guest.mandate) == ("Lê Thị Cũ", "female", False)
    assert typed_chair("Ông Ích", "CT026").name == "Ông Ích"  # a family name


def test_a_later_session_takes_no_presidium_from_an_earlier_one():
    def presidium(plan):
        return {person.id for person in plan.people if Role.PRESIDIUM in person.roles}

    outgoing = Person(id="CT1", name="Cũ", roles=(Role.PRESIDIUM,))
    invited = Person(id="CT2", name="Mời", roles=(Role.INVITEE, Role.PRESIDIUM))
    people = (*plan().people, outgoing, invited)
    later = for_later_session(plan(people=people, presiding="CT1"))
    assert (presidium(later), later.presiding) == (presidium(plan()), None)
    assert [(one.id, one.roles) for one in later.people if one.id in ("CT1", "CT2")] == [
        ("CT2", (Role.INVITEE,))
    ]
    assert presidium(for_later_session(plan(people=people), by_roster=True)) == {"A1"}


@pytest.mark.parametrize(
    "first", ["Kỳ họp nghe báo cáo của UBND tỉnh", "CHÀO CỜ", "Chương trình giám sát năm 2028"]
)
def test_a_first_line_that_resembles_a_title_is_an_item(first):
    reading = read_programme(f"{first}\nThảo luận\nBế mạc", "2027-03-04")
    assert [item.title for item in reading.plan.agenda] == [first, "Thảo luận", "Bế mạc"]
    assert not reading.review.questions


@pytest.mark.parametrize(
    ("pasted", "title"),
    [
        ("Khai mạc\nThành phần đoàn giám sát\nBế mạc", "Thành phần đoàn giám sát"),
        ("Khai mạc\nPhiên chất vấn buổi chiều\nBế mạc", "Phiên chất vấn buổi chiều"),
        ("Khai mạc\nBế mạc\nGhi chú: mặc lễ phục", "Ghi chú: mặc lễ phục"),
        ("1. Khai mạc\nBí thư nói chuyện\n2. Bế mạc", "Bí thư nói chuyện"),
        ("1. Khai mạc\nbầu thư ký\n2. Bế mạc", "bầu thư ký"),
        ("Sáng 4/3: Chất vấn\nKhai mạc\nBế mạc", "Chất vấn"),
        ("Khai mạc\nBế mạc\nChiều 4/3: Thảo luận tổ", "Thảo luận tổ"),
        ("Nghe báo cáo\nTT\tNội dung\n1\tKhai mạc\n2\tBế mạc", "Nghe báo cáo"),
        ("TT\tNội dung\n1\tKhai mạc\n\tTHẢO LUẬN\n2\tBế mạc", "THẢO LUẬN"),
    ],
)
def test_a_doubtful_line_is_asked_about_and_either_answer_holds(pasted, title):
    (question,) = read_programme(pasted, "2027-03-04").review.unanswered
    for answer, count in (("keep", 3), ("skip", 2)):
        reading = read_programme(pasted, "2027-03-04", {question.id: answer})
        titles = [item.title for item in reading.plan.agenda]
        assert (len(titles), title in titles) == (count, answer == "keep")
        assert not reading.review.unanswered
