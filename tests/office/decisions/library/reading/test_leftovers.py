"""Which words of a sentence about force are left over, and where a cited title ends."""

from datetime import date

import pytest

from office.decisions.library.reading.acts import read_act
from tests.office.decisions.library.reading.every_word_helpers import HEAD, OWN, A, B

C = "Nghị quyết số 93/2018/NQ-HĐND ngày 10/7/2018 của Hội đồng nhân dân tỉnh"
COMMUNE = "trên địa bàn xã Vinh Phong"
NETS = "Quy định hỗ trợ mua lưới che nắng"


def read(text):
    return read_act([*HEAD, *f"Điều 3. {text}".splitlines(), f"Điều 4. {OWN}"], "a.md")


def leftover(text, title=""):
    questions = (it.with_titles(lambda _: [title]) for it in read(text).questions)
    return [run for question in questions for run in question.leftover]


@pytest.mark.parametrize(
    ("words", "last"),
    [
        (" trong 06 tháng kể từ ngày 01/8/2024", date(2025, 1, 31)),
        (" trong thời hạn một năm", date(2025, 7, 19)),
        (" trong 90 (chín mươi) ngày, kể từ ngày Nghị quyết này có hiệu lực", date(2024, 10, 17)),
        (" đến hết năm 2025", date(2025, 12, 31)),
        (". Thời gian tạm dừng: 06 tháng", date(2025, 1, 19)),
    ],
)
def test_a_pause_for_a_stated_time_ends(words, last):
    act = read(f"Tạm dừng thực hiện {C}{words}.")
    assert ([it.until for it in act.relations], act.doubts) == ([last], [])


@pytest.mark.parametrize(
    "words",
    ["đến ngày 31/12/2024 hoặc lâu hơn", "ít nhất đến hết năm 2024", "trong 30 ngày làm việc"],
)
def test_a_pause_with_unread_words_has_no_end(words):
    act = read(f"Tạm dừng {C} {words}.")
    assert ([it.until for it in act.relations], act.doubts) == ([None], ["force_unclear"])


@pytest.mark.parametrize(
    ("text", "words"),
    [
        (f"Bãi bỏ {C} {COMMUNE}.", COMMUNE),
        (f"Bãi bỏ {C} từ ngày 01/01/2025 trong năm 2025.", "trong năm 2025"),
        (f"Sửa đổi Điều 3 tại Phụ lục II của {C}.", "tại Phụ lục II của"),
        (f"Bãi bỏ tạm thời {C}.", "tạm thời"),
        (f"Bãi bỏ {C} (phần về lưới).", "(phần về lưới)"),
        (f"Bãi bỏ {C} đến hết ngày 31/12/2026.", "đến hết ngày 31/12/2026"),
        (f"Bãi bỏ Điều 2 {C} và Điều 5.", "và Điều 5"),
        (f"Bãi bỏ {C} từ ngày 01/01/2025 và {B}.", "từ ngày 01/01/2025"),
        (f"Bãi bỏ {C}.\nPhạm vi: xã Vinh Phong.", "Phạm vi: xã Vinh Phong"),
        (f"Bãi bỏ {C}.\nNếu có vốn mới.", "Nếu có vốn mới"),
        (f"Bãi bỏ các nghị quyết sau:\n1. Tại xã Vinh Phong:\na) {C}.", "Tại xã Vinh Phong"),
        (f"Thi hành\nNghị quyết này thay thế {C}.\nRiêng xã An thì chưa.", "Riêng xã An thì chưa"),
        (f"Sửa đổi Điều 2 {C}.\nNội dung sửa đổi dùng 02 năm.", "dùng 02 năm"),
    ],
)
def test_the_words_that_nothing_accounts_for_are_quoted(text, words):
    assert leftover(text) == [words]


def test_a_condition_between_adoption_and_force_is_a_question():
    text = "Nghị quyết này được thông qua ngày 10/7/2024 và nếu có vốn có hiệu lực từ ngày ký."
    assert read_act([*HEAD, text], "a.md").unclear == [text]


def test_a_reason_and_a_signature_limit_nothing():
    assert read(f"Bãi bỏ {C}.\nLý do: không còn phù hợp.\nCHỦ TỊCH\nLò Văn An").doubts == []


@pytest.mark.parametrize(
    ("words", "title", "expected"),
    [
        ("về hỗ trợ lưới", NETS, []),
        (f"về hỗ trợ lưới {COMMUNE}", NETS, [COMMUNE]),
        (f"về hỗ trợ lưới {COMMUNE}", f"{NETS} {COMMUNE}", []),
        (COMMUNE, f"{NETS} {COMMUNE} và xã An", [COMMUNE]),
        ("về hỗ trợ lưới trên địa bàn tỉnh Sơn La", NETS, []),
        ("về hỗ trợ lưới trên địa bàn thành phố Sơn La", NETS, ["trên địa bàn thành phố Sơn La"]),
        ("về hỗ trợ lưới cho hộ nghèo trên địa bàn tỉnh", NETS, ["cho hộ nghèo"]),
        ("về hỗ trợ lưới giai đoạn 2018-2020", NETS, ["giai đoạn 2018-2020"]),
        ("về phí chợ", "Về phí chợ và phí bến bãi", ["về phí chợ"]),
    ],
)
def test_a_title_ends_where_that_in_the_library_does(words, title, expected):
    assert leftover(f"Bãi bỏ {C} {words}.", title) == expected


def test_a_time_that_the_title_has_too_is_a_question():
    text = f"Tạm dừng {C} về miễn phí trong 03 năm."
    assert leftover(text, "Về miễn phí") == []
    assert leftover(text, "Về miễn phí trong 03 năm") == ["về miễn phí trong 03 năm"]


def test_a_title_ends_where_that_in_the_bases_does():
    assert leftover(f"Bãi bỏ {A} về hỗ trợ mua lưới che nắng {COMMUNE}.") == [COMMUNE]


@pytest.mark.parametrize(
    ("words", "is_title"),
    [
        ("về hỗ trợ lưới trên địa bàn tỉnh Sơn La", True),
        ("quy định mức hỗ trợ trên địa bàn tỉnh, giai đoạn 2018 - 2025", True),
        ("về hỗ trợ lưới", False),
        (f"về hỗ trợ lưới {COMMUNE}", False),
        ("về hỗ trợ lưới trên địa bàn tỉnh Lai Châu", False),
        ("về hỗ trợ lưới trên địa bàn tỉnh năm 2025", False),
        ("về hỗ trợ lưới trên địa bàn tỉnh đối với hộ nghèo", False),
        ("về hỗ trợ lưới tại xã Vinh Phong trên địa bàn tỉnh", False),
    ],
)
def test_the_title_of_an_unknown_act_needs_a_usual_ending(words, is_title):
    assert leftover(f"Bãi bỏ {C} {words}.") == ([] if is_title else [words])


@pytest.mark.parametrize(
    ("text", "words"),
    [
        (
            f"Các nghị quyết sau hết hiệu lực:\na) {C};\n"
            "b) Thời điểm hết hiệu lực của nghị quyết nêu tại điểm a là ngày 01/6/2027.",
            "01/6/2027",
        ),
        (f"Các nghị quyết sau hết hiệu lực:\na) {C};\nb) Chỉ {COMMUNE}.", COMMUNE),
        (f"{OWN} Bãi bỏ {C}. Việc bãi bỏ được thực hiện từ năm học 2027 - 2028.", "năm học"),
        (f"Bãi bỏ {C}.\nĐiều 4. Nghị quyết này có hiệu lực từ ngày 20/7/2024 {COMMUNE}.", COMMUNE),
    ],
)
def test_an_unread_sentence_that_names_no_act_puts_the_repeal_in_question(text, words):
    [question] = [it for it in read(text).questions if words in it.sentence]
    assert question.acts == ["93/2018/NQ-HĐND"]
    assert words in " ".join(question.leftover)


def test_an_unread_sentence_in_another_article_leaves_the_repeal_alone():
    text = f"Bãi bỏ {C}.\nĐiều 4. Nghị quyết này hết hiệu lực khi có chính sách mới."
    assert [it.acts for it in read(text).questions if it.is_open] == [[]]
