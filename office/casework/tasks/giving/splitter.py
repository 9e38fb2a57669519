"""Cuts a text into the fragments that may each become a task. No word is lost or changed."""

import re
from typing import NamedTuple

from office.kit.tabular.cells import tidy
from office.kit.tabular.words import search_words, split_marker

DIRECTIVE = "giao(?! thông| dịch)(?: cho)?|đề nghị|yêu cầu|kiến nghị"
_VERBS = (
    "ban hành|báo cáo|bảo đảm|bố trí|bổ sung|cấp|cập nhật|chấn chỉnh|chỉ đạo|chủ trì|chuẩn bị|"
    "công bố|công khai|dự thảo|di dời|đánh giá|đẩy mạnh|đẩy nhanh|đầu tư|đề xuất|đôn đốc|"
    "giải ngân|giải quyết|giám sát|gửi|hoàn thành|hoàn thiện|hỗ trợ|hướng dẫn|khắc phục|"
    "khẩn trương|khảo sát|kiểm tra|lấy|lập|nâng cấp|nạo vét|nghiên cứu|phê duyệt|rà soát|sớm|"
    "sửa|tăng cường|tập trung|tham mưu|thanh tra|thu hồi|thực hiện|tiến hành|tiếp tục|tổ chức|"
    "tổng hợp|triển khai|trình|tuyển|xây|xem xét|xử lý"
)
_BODIES = "sở|ubnd|ủy ban|ban|thường trực|văn phòng|phòng|công an|chủ tịch|giám đốc"
_CLOSING = "trên đây|(?:xin )?(?:trân trọng|chân thành) cảm ơn"
_STATEMENT = (
    "tán thành|thông qua|phê chuẩn|thống nhất|nghị quyết này|căn cứ|ban hành kèm|nơi nhận|"
    + _CLOSING
)
_ONLY_WHEN = (
    r"(?:hoàn thành|thực hiện|báo cáo|gửi)(?: \w+){0,4} (?:trước|chậm nhất|trong (?:quý|năm|tháng))"
)
_ONLY_WHEN_WORDS = 12
_ARTICLE = re.compile(r"Điều \d+\w?\s?[.:]\s*")
_GAP = re.compile(r"(?<=[;.!]) ")
_LEVELS = (r"Điều", r"[IVX]+\W", r"\d+\s?[.)/-]$", r"\d", r"\w", r".", r"")


class Paragraph(NamedTuple):
    marker: str  # "Điều 2.", "1.", "a)", a dash
    fragments: list[str]
    level: int  # the lower, the more it stands over
    heading: bool  # it only introduces what follows


def cut(text: str, *, single: bool = False) -> list[Paragraph]:
    """Split a text into paragraphs and their fragments. With `single`, it is one fragment."""
    if single:
        return [Paragraph("", [tidy(text)], 0, heading=False)]
    lines = [_marked(line) for line in map(tidy, text.splitlines()) if line]
    levels = [
        next(n for n, level in enumerate(_LEVELS) if re.match(level, mark)) for mark, _ in lines
    ]
    paragraphs = []
    for at, (marker, words) in enumerate(lines):
        follows = levels[at + 1] if at + 1 < len(lines) else -1
        heading = _is_heading(words, over=follows > levels[at], last=follows < 0)
        paragraphs.append(
            Paragraph(marker, [words] if heading else _fragments(words), levels[at], heading)
        )
    return paragraphs


def asks_for_work(words: str) -> bool:
    """Return whether words begin as an order does: with a directive, a verb or a body."""
    return bool(search_words(f"^(?:{DIRECTIVE}|{_VERBS}|{_BODIES})", words)) and not only_states(
        words
    )


def only_states(words: str) -> bool:
    """Return whether words begin as a statement does, such as an approval or a legal ground."""
    return bool(search_words(f"^(?:{_STATEMENT})", words))


def _marked(line: str) -> tuple[str, str]:
    """Split a line into its marker, such as "Điều 2." or "a)", and its words."""
    if article := _ARTICLE.match(line):
        return article[0].strip(), line[article.end() :]
    return split_marker(line)


def _is_heading(words: str, *, over: bool, last: bool) -> bool:
    """Return whether a line only introduces others. `over` says that a deeper level follows."""
    if not words or words.startswith("|"):  # a row of a table
        return True
    # A heading is in capitals, ends with a colon, or stands unpunctuated over a deeper level.
    return not last and (words.isupper() or words[-1] == ":" or (over and words[-1] not in ".;"))


def _fragments(words: str) -> list[str]:
    """Split a paragraph before each sentence or clause that asks for work of its own."""
    if search_words("^trên đây", words):  # it may go on to ask that all above be done
        return [words]
    first, *others = _GAP.split(words)
    results = [first]
    for other in others:
        only_when = len(other.split()) <= _ONLY_WHEN_WORDS and search_words(f"^{_ONLY_WHEN}", other)
        if asks_for_work(other) and not only_when:
            results.append(other)
        else:
            results[-1] += f" {other}"
    return results
