"""Finds an appraisal's conclusion and recommendations, and a report's section on shortcomings."""

import re
from collections.abc import Callable, Iterator, Sequence

from msgspec.structs import replace

from office.home.item_briefs.paragraphs import BULLET, UNNUMBERED, Paragraph
from office.home.item_briefs.quotations import LONGEST_HEADING, Extract, clause_at, quote

MOST = 30
MOST_APPRAISED = 400  # one report may appraise dozens of drafts, and each brief takes its own
_CLOSING = re.compile(
    r"(?i)(?:(?:ý kiến|một số|các|những|nhận xét|đánh giá|kết luận|kiến nghị|đề nghị|đề xuất|và)"
    r"[ ,]+)*(?:kết luận|kiến nghị|đề nghị|đề xuất)(?: chung| cụ thể| thẩm tra| của Ban\b.*)?[.:]?"
)
_RECOMMENDS = re.compile(
    r"(?i)(?<!theo )(?<!xét )(?<!các )(?<!những )(?<!cử tri )(?<!quyết )"
    r"\b(?:đề nghị|kiến nghị|khuyến nghị)\b(?! của)|\bBan\b[^.]{0,40}\b(?:yêu cầu|đề xuất|lưu ý)\b"
    r"|\b(?:không|chưa) (?:nhất trí|tán thành|thống nhất|đồng ý)\b|\bcần (?!thiết)"
)
# The drafter owes no answer to agreement, or to advice for the council.
_TO_COUNCIL = re.compile(
    r"(?i)(?:đề nghị|kính trình) (?:Hội đồng nhân dân|HĐND)|^Ban [^.]{0,40}(?<!không )(?<!chưa )"
    r"(?:nhất trí|tán thành|thống nhất)(?!.*(?:đề nghị|tuy nhiên))"
)
_OTHERS = re.compile(  # an appraisal also retells what was submitted
    r"(?!.*\bBan\b)(?:(?:Theo|Tại) [^,]{0,80}, )?"
    r"(?:[ỦU][yỷ] ban nhân dân|UBND|Sở|Cơ quan|Tờ trình|Dự thảo|Cử tri)\b"
    r"[^,;]{0,60} (?:đề|kiến) nghị"
)
_FAREWELL = re.compile(r"Trên đây là\b")
_FAULT = r"(?:tồn tại|hạn chế|khó khăn|yếu kém|vướng mắc|bất cập|khuyết điểm)"
_SHORTCOMINGS = re.compile(
    rf"(?i)(?:(?:về|những|một số|các|mặt|còn) )*{_FAULT}"
    rf"(?:(?:,| và| -) (?:{_FAULT}|nguyên nhân|thách thức))*(?: chủ yếu| chính)?(?:[.:]|$| trong\b)"
)
_ADMITS = re.compile(rf"(?i)(?:bên cạnh|tuy nhiên|song)\b.*\bcòn\b.{{0,30}}{_FAULT}")
_CAUSES = re.compile(r"(?i)(?:về )?(?:nguyên nhân|bài học|giải pháp)\b")


def select_appraisal(paragraphs: Sequence[Paragraph]) -> Extract:
    """Quote the closing section, and after it the recommendations that stand elsewhere."""
    headings = [
        paragraph
        for paragraph in paragraphs
        if _is_heading(paragraph) and _CLOSING.fullmatch(paragraph.words)
    ]
    closing = _under(paragraphs, headings[-1]) if headings else set()
    parents = {paragraph.parent for paragraph in paragraphs} - {*headings[-1:]}

    def recommends(paragraph: Paragraph) -> bool:
        is_sentence = paragraph.text.endswith((":", ".", ";"))
        is_title = _is_heading(paragraph) and not is_sentence and paragraph not in parents
        sentences = re.split(r"(?<=\.)\s", paragraph.words)
        is_own = any(_RECOMMENDS.search(text) and not _OTHERS.match(text) for text in sentences)
        return is_own and paragraph not in closing and not is_title

    found = _extract(
        [*_clauses(paragraphs, closing.__contains__), *_clauses(paragraphs, recommends)],
        MOST_APPRAISED,
    )
    marked = [
        replace(quotation, is_point=not _TO_COUNCIL.search(quotation.text))
        for quotation in found.quotations
    ]
    return Extract(marked, found.total)


def select_shortcomings(paragraphs: Sequence[Paragraph]) -> Extract:
    """Quote the sections that a report itself heads as its shortcomings, without their causes."""
    wanted: set[Paragraph] = set()
    for paragraph in paragraphs:
        if paragraph.in_table:
            continue
        if _SHORTCOMINGS.match(paragraph.words) or _ADMITS.match(paragraph.words):
            below = _under(paragraphs, paragraph)
            is_heading = _is_heading(paragraph) and (below or not paragraph.text.endswith("."))
            is_bare = is_heading or (paragraph.opens_list and below)
            wanted |= below if is_bare else {paragraph, *below}
    causes = {paragraph for paragraph in wanted if _CAUSES.match(paragraph.words)}
    wanted = {
        paragraph for paragraph in wanted if causes.isdisjoint([paragraph, *paragraph.ancestors])
    }
    return _extract(list(_clauses(paragraphs, wanted.__contains__)), MOST)


def _is_heading(paragraph: Paragraph) -> bool:
    is_short = len(paragraph.text) <= LONGEST_HEADING and not paragraph.in_table
    is_sentence = paragraph.text.endswith((".", ";")) and len(paragraph.words.split()) > 7
    return (
        is_short
        and not (is_sentence or paragraph.is_item)
        and (paragraph.level < BULLET or paragraph.text.isupper())
    )


def _under(paragraphs: Sequence[Paragraph], heading: Paragraph) -> set[Paragraph]:
    """Return a section's paragraphs. A heading without a number ends at the next heading."""
    if heading.level != UNNUMBERED or heading.opens_list or not _is_heading(heading):
        return {paragraph for paragraph in paragraphs if heading in paragraph.ancestors}
    section: set[Paragraph] = set()
    for paragraph in paragraphs[paragraphs.index(heading) + 1 :]:
        if paragraph.text.isupper():
            break
        section.add(paragraph)
    return section


def _clauses(
    paragraphs: Sequence[Paragraph], is_wanted: Callable[[Paragraph], bool]
) -> Iterator[list[Paragraph]]:
    """Yield the wanted clauses, each as a list of paragraphs.

    For a wanted heading or lead-in, the paragraphs under it are yielded instead.
    """
    parents = {paragraph.parent for paragraph in paragraphs if not paragraph.in_table}
    taken: set[Paragraph] = set()
    inherited: set[Paragraph] = set()
    for position, paragraph in enumerate(paragraphs):
        if paragraph in taken or paragraph.in_table or _FAREWELL.match(paragraph.text):
            continue
        if not (is_wanted(paragraph) or paragraph.parent in inherited):
            continue
        if paragraph in parents and (paragraph.opens_list or _is_heading(paragraph)):
            inherited.add(paragraph)  # it becomes the lead of its items
            continue
        taken.update(clause := clause_at(paragraphs, position))
        yield clause


def _extract(clauses: list[list[Paragraph]], most: int) -> Extract:
    """Quote the first clauses that are not too long, and count them all."""
    quotations = [quotation for clause in clauses if (quotation := quote(clause))]
    return Extract(quotations[:most], len(clauses))
