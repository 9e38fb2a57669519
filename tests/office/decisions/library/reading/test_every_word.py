"""A limit that is put into a sentence about force changes the result, or becomes a doubt."""

from random import Random

import pytest

from office.decisions.library.reading.acts import read_act
from tests.office.decisions.library.reading.every_word_helpers import HEAD, ISSUE, OWN, TITLE, A, B
from tests.support.limiting_phrases import with_limit

# The limit goes between the braces.
TEXTS = [
    "{Nghị quyết này có hiệu lực thi hành kể từ ngày 20 tháng 7 năm 2024.}",
    "{Nghị quyết này đã được Hội đồng nhân dân tỉnh Sơn La khóa XV, kỳ họp thứ 8 thông qua"
    " ngày 10/7/2024 và có hiệu lực từ ngày thông qua.}",
    "{Nghị quyết này có hiệu lực từ ngày 20/7/2024 đến hết ngày 31/12/2026.}",
    "{Nghị quyết này có hiệu lực sau 10 ngày kể từ ngày ký.}",
    *(
        f"1. {OWN}\n2. {text}"
        for text in (
            "{Điều 2 của Nghị quyết này có hiệu lực từ ngày 01/01/2030.}",
            "{Khoản 1 Điều 2 chỉ áp dụng đến hết năm 2026.}",
            "{Mức thu quy định tại Điều 2 được áp dụng kể từ ngày 01/01/2030.}",
            "{Các quy định sau đây có hiệu lực từ ngày 01/01/2030:}\na) Điều 2.",
            f"{{Bãi bỏ {A} {ISSUE}.}}",
            f"{{Bãi bỏ {A} {ISSUE} {TITLE}.}}",
            f"{{Bãi bỏ {B} “về phí chợ” kể từ ngày 01/01/2025.}}",
            f"{{Bãi bỏ khoản 2 Điều 3 và Điều 5 của {A}.}}",
            f"{{Bãi bỏ {A}, trừ Điều 5.}}",
            f"{{Nghị quyết này thay thế {A} {TITLE} và {B}.}}",
            f"{{{A} hết hiệu lực kể từ ngày Nghị quyết này có hiệu lực.}}",
            f"{{Tạm dừng thực hiện {A} {ISSUE} kể từ ngày 01/8/2024.}}",
            f"{{Ngưng hiệu lực Điều 3 {A} từ ngày 01/8/2024 đến hết ngày 30/6/2025.}}",
            f"{{Sửa đổi, bổ sung Điều 3 của {A} như sau:}}\n“Điều 3. Mức hỗ trợ là 5%.”",
            f"Sửa đổi một số điều của {A} như sau:\na) {{Bãi bỏ Điều 4.}}",
            f"{{Bãi bỏ các nghị quyết sau đây:}}\na) {A};\nb) {B}.",
            f"{{Các nghị quyết sau hết hiệu lực từ ngày 01/01/2025:}}\na) {A};\nb) {B}.",
            f"Bãi bỏ các nghị quyết sau đây:\na) {{{A} {ISSUE} {TITLE};}}\nb) {B}.",
            f"{{Bãi bỏ 01 nghị quyết (có Danh mục kèm theo).}}\nPHỤ LỤC\n| 1 | {A} |",
        )
    ),
]
TRIES = 40


def read(text):
    return read_act([*HEAD, "Điều 3. Điều khoản thi hành", *text.splitlines()], "a.md")


def result(act):
    parts = [(it.part, it.places, it.starts, it.ends) for it in act.part_dates]
    relations = [(it.kind, it.citation.number, it.part, it.day, it.until) for it in act.relations]
    return act.effective, act.expires, parts, relations


@pytest.mark.parametrize("number", range(len(TEXTS)))
def test_a_limit_is_never_dropped_silently(number):
    before, _, rest = TEXTS[number].partition("{")
    sentence, _, after = rest.partition("}")
    plain, dice = read(before + sentence + after), Random(number)
    assert plain.doubts == []
    limited = (with_limit(sentence, dice) for _ in range(TRIES))
    acts = ((text, read(before + text + after)) for text in limited)
    dropped = [text for text, act in acts if not act.unclear and result(act) == result(plain)]
    assert not dropped, f"{len(dropped)} of {TRIES} were dropped: {dropped}"
