"""How a draft is split, and what became of its articles."""

from office.decisions.record.resolutions.text.extraction import annexes_in, extract_draft
from office.decisions.record.resolutions.text.fragments import parse_blocks
from office.public.consultations.rules import adopted_parts, fates, propose_pairs, split
from office.text.official.document import Official

DRAFT = """Căn cứ Luật Giáo dục;
QUYẾT NGHỊ:
Điều 1. Phạm vi điều chỉnh
Nghị quyết này quy định học phí.
Điều 2. Thu phí thẩm định hồ sơ của từng người.
Điều 3. Mức thu
1. Thành thị: 300.000 đồng một tháng.
Điều 4. Giao Ủy ban nhân dân tỉnh tổ chức thực hiện./.
Phụ lục I
MỨC THU
| Vùng | Mức |
| Miền núi | 50.000 |
QUY ĐỊNH
Điều 1. Nhà trường thu theo tháng."""


def pieces(text: str):
    return extract_draft(parse_blocks(text))[1]


def adopted(text: str):
    body = tuple(piece.block for piece in pieces(text) if not piece.annex)
    annexes = tuple(annexes_in(pieces(text)))
    return adopted_parts(Official(kind="", title="", council="", blocks=body, annexes=annexes))


def proposed(old, new):
    return fates(old, new, propose_pairs(old, new))


def test_articles_and_annexes_get_keys_of_their_own_and_no_line_is_lost():
    parts = split(pieces(DRAFT))
    assert [part.key for part in parts] == ["", "1", "2", "3", "4", "part-1", "", "part-2"]
    assert (parts[-1].article, parts[-1].annex) == ("1", True)
    assert "\n".join(line for part in parts for line in part.lines) == DRAFT


def test_the_enacting_clause_belongs_to_an_article_only_as_its_whole_text():
    enacted = "\nNghị quyết này đã được Hội đồng nhân dân tỉnh thông qua."
    assert [len(part.blocks) for part in split(pieces(f"Điều 1. Hiệu lực{enacted}"))] == [2]
    assert [part.key for part in split(pieces(f"Điều 1. Giao tỉnh làm.{enacted}"))] == ["1", ""]


def test_a_signature_below_an_annex_takes_no_comments():
    parts = split(pieces("Điều 1. Thu phí.\nPHỤ LỤC\nMột nghìn đồng.\nNơi nhận:\n- Lưu: VT."))
    assert [(part.key, len(part.blocks)) for part in parts] == [("1", 1), ("part-1", 2), ("", 2)]


def test_a_number_that_comes_twice_keeps_both_articles_apart():
    parts = split(pieces("Điều 1. Một.\nĐiều 1. Hai."))
    assert [(part.key, part.wording) for part in parts] == [("1", "Một."), ("part-1", "Hai.")]


def test_each_article_is_followed_by_its_words_and_not_by_its_number():
    final = DRAFT.replace("Điều 2. Thu phí thẩm định hồ sơ của từng người.\n", "")
    final = final.replace("Điều 3", "Điều 2").replace("Điều 4", "Điều 3").replace("./.", ".")
    found = proposed(split(pieces(DRAFT)), adopted(final.replace("300.000", "250.000")))
    assert {key: found[key].kind for key in ("1", "2", "3", "4", "part-2")} == {
        "1": "unchanged",
        "2": "dropped",
        "3": "changed",
        "4": "renumbered",
        "part-2": "unchanged",
    }
    assert [(words.strip(), how) for words, how in found["3"].words if how] == [
        ("300.000", "removed"),
        ("250.000", "added"),
    ]


def test_an_untouched_text_is_unchanged_with_its_annexes():
    found = proposed(split(pieces(DRAFT)), adopted(DRAFT))
    assert {fate.kind for fate in found.values()} == {"unchanged"}


def test_an_empty_draft_has_no_parts():
    assert split([]) == []


def test_articles_that_read_alike_are_told_apart_in_any_order():
    def text(*articles):
        return "\n".join(
            f"Điều {number}. Hỗ trợ {what}\nNgân sách tỉnh bố trí {amount} tỷ đồng để sửa {what}."
            for number, (what, amount) in enumerate(articles, 1)
        )

    old = text(("trường học", 90), ("trạm y tế", 120), ("chợ", 40))
    new = text(("cầu", 10), ("trạm y tế", 180), ("trường học", 90), ("trụ sở", 30))
    assert propose_pairs(split(pieces(old)), adopted(new)) == {"1": "3", "2": "2"}
