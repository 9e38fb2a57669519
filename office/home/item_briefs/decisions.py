"""Selects the clauses of a draft that set an amount, a rate, a date or a duty.

A clause's weight is the index in `KINDS` of what it sets, so 0 is the most important; -1 is an
opening clause that only says what the draft is for.
"""

import re
from collections import Counter
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from msgspec.structs import replace

from office.decisions.record.resolutions.text.fragments import ENACTED
from office.home.item_briefs.paragraphs import UNNUMBERED, Paragraph
from office.home.item_briefs.quotations import Extract, Quotation, article_of, clause_at, quote

MOST = 7
LETTERS = 2200  # of all the clauses and their lead-ins: about two minutes of reading
_FIGURE = r"(?<![\w/.,])\d+(?:[.,]\d+)*(?: ?[-–] ?\d+(?:[.,]\d+)*)?"
_DAY = r"\d{1,2}(?: tháng \d{1,2} năm |/\d{1,2}/)\d{4}"
# What a clause can set, the weightiest first.
KINDS = {
    "amount": rf"{_FIGURE} ?(?:(?:nghìn|ngàn|triệu|tỷ|tỉ) ?){{0,2}}(?:đồng|đ|VNĐ|VND|USD)\b"
    rf"|{_FIGURE} (?:triệu|tỷ)\b|{_FIGURE} (?:lần )?(?:mức )?lương (?:cơ sở|tối thiểu)"
    r"|hệ số \d+(?:[.,]\d+)?",
    "rate": rf"{_FIGURE} ?[%‰]",
    "measure": rf"{_FIGURE} ?(?:km|ha|m2|m²|m3|m|tấn|người|hộ|biên chế|chỉ tiêu|dự án|công trình"
    r"|thôn|xã|tuyến|giường)\b",
    "date": rf"(?:(?<=từ )|(?<=đến )|(?<=trước )|(?<=hết )|(?<=nhất )|(?<=trong ))"
    rf"(?:ngày {_DAY}|(?:tháng \d{{1,2}} |quý [IV]+ )?năm (?:học )?\d{{4}})"
    rf"|(?:(?<=hạn )|(?<=quá )|(?<=vòng )|(?<=đa ))\d+ (?:ngày|tháng|năm)\b",
    "repeal": r"\b(?:[Bb]ãi bỏ|hết hiệu lực|này thay thế|[Hh]ủy bỏ|[Cc]hấm dứt)\b",
    "duty": r"\b(?:phải|có trách nhiệm|chịu trách nhiệm|không được|[Cc]ấm|Miễn|Giảm|Không thu"
    r"|Giao(?! thông| dịch| đất| lưu)|Yêu cầu(?= Ủy| UBND| các)|[Hh][ằà]ng năm,? .{0,40}báo cáo)\b",
}
WEIGHTS_OF_FIGURES = 4  # the first kinds
_PATTERNS = {kind: re.compile(pattern) for kind, pattern in KINDS.items()}
_FIGURES = re.compile("|".join(KINDS[kind] for kind in ("amount", "rate", "measure", "date")))
# Every resolution says that the committee carries it out and that the council watches.
_FORMULA = re.compile(
    r"(?:Giao (?:cho )?)?(?:Thường trực .*giám sát|(?:[ỦU][yỷ] ban nhân dân|UBND)\b.{0,50}"
    r"(?:tổ chức|triển khai|chỉ đạo) (?:thực hiện|thi hành|triển khai))[^.]{0,130}[./]*$"
)
# A draft's first clause says what it is for, with or without a figure.
_DECIDES = re.compile(
    r"(?:Thông qua|Phê chuẩn|Phê duyệt|Chấp thuận|Nhất trí|Thống nhất|Tán thành|Thành lập|Ban hành"
    r"|Quy định|Quyết định|Đặt tên|Điều chỉnh|Sửa đổi|Bổ sung|Xác nhận|Miễn nhiệm|Công nhận"
    r"|Nghị quyết này quy định|Phạm vi điều chỉnh:)"
)
_ASSIGNS = re.compile(r"\b(?:có trách nhiệm|nhiệm vụ.{0,30} sau)\b[^.]{0,12}$")
_MONEY = re.compile(r"(\d+(?:\.\d{3})*(?:,\d+)?) ?(nghìn|ngàn|triệu|tỷ|tỉ|đồng)")
_UNITS = {"nghìn": 1e3, "ngàn": 1e3, "triệu": 1e6, "tỷ": 1e9, "tỉ": 1e9}
_SEE_TABLE = re.compile(r"(?i)(?:phụ lục|biểu|danh mục|bảng)\b.{0,40}(?:kèm theo|đính kèm)")
_SETS_FIGURES = re.compile(r"(?i)\b(?:mức|giá|phí|tỷ lệ|dự toán|vốn|danh mục|biên chế)\b")


class Candidate(NamedTuple):
    position: int
    weight: int  # the index of its weightiest kind
    turn: int  # how many of that weight its list has before it
    quotation: Quotation


def select_decisions(paragraphs: Sequence[Paragraph]) -> Extract:
    """Choose a draft's main clauses: the largest amount and the first of each other kind, then some
    of each list.
    """
    clauses = list(_clauses(paragraphs))
    candidates = list(_candidates(clauses, paragraphs))
    if any(candidate.weight == 0 for candidate in candidates):  # the amounts say what it is for
        candidates = [candidate for candidate in candidates if candidate.weight >= 0]
    firsts = {candidate.weight: candidate.position for candidate in reversed(candidates)}
    if amounts := [candidate for candidate in candidates if candidate.weight == 0]:
        firsts[0] = max(amounts, key=lambda amount: _largest_amount(amount.quotation.text)).position

    def rank(candidate: Candidate) -> tuple[bool, bool, int, int]:
        is_first = firsts[candidate.weight] == candidate.position
        return (
            not is_first,
            candidate.weight >= WEIGHTS_OF_FIGURES,
            candidate.turn,
            candidate.weight,
        )

    chosen: list[Candidate] = []
    texts: set[str] = set()
    for candidate in sorted(candidates, key=rank):
        longer = {*texts, candidate.quotation.text, *candidate.quotation.lead}
        if not chosen or (len(chosen) < MOST and sum(map(len, longer)) <= LETTERS):
            chosen.append(candidate)
            texts = longer
    quotations = [candidate.quotation for candidate in sorted(chosen)]
    if not any(quotation.has_table for quotation in quotations) and (
        table := _first_table(paragraphs)
    ):
        others = [quotation for quotation in quotations if quotation.text != table.text]
        quotations = [*others[: MOST - 1], table]
    return Extract(quotations, max(len(clauses), len(quotations)))


def _largest_amount(text: str) -> float:
    amounts = [0.0]
    for figure, unit in _MONEY.findall(text):
        number = float(figure.replace(".", "").replace(",", "."))
        amounts.append(number * _UNITS.get(unit, 1))
    return max(amounts)


def _first_table(paragraphs: Sequence[Paragraph]) -> Quotation | None:
    """Quote the paragraph above the first table of the articles or annexes, or return None.

    The quotation lets a reader jump to that table.
    """
    for cell in paragraphs:
        above = cell.parent
        if cell.in_table and above and (above.attached or article_of(above)):
            quotation = quote([above], _FIGURES)
            return quotation and replace(quotation, has_table=True)
    return None


def _candidates(
    clauses: Sequence[list[Paragraph]], paragraphs: Sequence[Paragraph]
) -> Iterator[Candidate]:
    tabled = {paragraph.parent for paragraph in paragraphs if paragraph.in_table}
    turns: Counter[tuple[Paragraph | None, int]] = Counter()
    for position, clause in enumerate(clauses):
        weight = _weigh(clause, has_table=clause[-1] in tabled)
        if weight is None and position == 0 and _DECIDES.match(clause[0].words):
            weight = -1
        if weight is not None and (quotation := quote(clause, _FIGURES)):
            quotation = replace(quotation, has_table=clause[-1] in tabled)
            yield Candidate(position, weight, turns[clause[0].parent, weight], quotation)
            turns[clause[0].parent, weight] += 1


def _clauses(paragraphs: Sequence[Paragraph]) -> Iterator[list[Paragraph]]:
    """Yield each clause of the articles as a list of paragraphs.

    A heading is skipped unless it has a figure of its own. If a lead-in with its list is too long
    to quote, the items are yielded one by one.
    """
    parents = {paragraph.parent for paragraph in paragraphs if not paragraph.in_table}
    start = next(
        (at for at, each in enumerate(paragraphs) if each.text.startswith("QUYẾT NGHỊ")), None
    )
    taken: set[Paragraph] = set()
    for position, paragraph in enumerate(paragraphs):
        is_operative = article_of(paragraph) or (
            start is not None and position > start and not paragraph.attached
        )
        if paragraph in taken or paragraph.in_table or not is_operative:
            continue
        clause = clause_at(paragraphs, position)
        is_heading = paragraph in parents and not paragraph.text.endswith((".", ";"))
        if is_heading and not (_has_own_figure(paragraph) and quote(clause)):
            continue
        if paragraph.opens_list and paragraph in parents and not quote(clause):
            continue
        taken.update(clause)
        yield clause


def _has_own_figure(paragraph: Paragraph) -> bool:
    return any(_PATTERNS[kind].search(paragraph.words) for kind in ("amount", "rate", "measure"))


def _weigh(clause: Sequence[Paragraph], *, has_table: bool) -> int | None:
    """Return the index of the weightiest thing that a clause sets, or None."""
    text = " ".join(paragraph.words for paragraph in clause)
    if ENACTED.match(text) and "hiệu lực" not in text:
        return None
    for weight, (kind, pattern) in enumerate(_PATTERNS.items()):
        if pattern.search(text) and not (kind == "duty" and _FORMULA.match(text)):
            return weight
    parent = clause[0].parent
    if parent and parent.opens_list and _ASSIGNS.search(parent.words) and not _FORMULA.match(text):
        return list(KINDS).index("duty")
    # The figures themselves stand in a table, which the line opens.
    is_bare_reference = clause[0].level == UNNUMBERED and text.startswith("(")
    points_to_table = has_table or clause[-1].opens_list or _SEE_TABLE.search(text)
    sets_figures = _SETS_FIGURES.search(
        " ".join([text, *(above.words for above in clause[0].ancestors)])
    )
    return 0 if points_to_table and sets_figures and not is_bare_reference else None
