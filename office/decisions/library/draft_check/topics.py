"""The topic of an act, as its title states it."""

import re
from itertools import pairwise

from office.decisions.library.acts import Act
from office.decisions.library.reading.citations import find_citations
from office.decisions.library.reading.places import PLACES
from office.decisions.record.resolutions.text.fragments import tidy

MIN_SHARED = 0.3  # of the shorter topic's pairs of words
_COMMON = re.compile(
    r"(?:trên địa bàn|của hội đồng nhân dân|của hđnd) (?:(?!về |quy định |ban hành ).)*"
    r"|(?:áp dụng từ )?(?:ngày|tháng|năm học|năm|giai đoạn) \d[\d /–-]*|[“”\"]"
    r"|\b(?:dự thảo|nghị quyết|về việc|ban hành|quy định|sửa đổi|bổ sung|bãi bỏ|kèm theo"
    r"|một số(?: điều)?|nội dung(?: chi)?|mức (?:chi|thu)|chính sách|chương trình|hỗ trợ"
    r"|thực hiện|đối với|của|về|và)\b"
)


def topic_of(title: str) -> str:
    """Return a title without numbers and without the words that all titles share.

    In a search, those would outrank the topic.
    """
    for citation in reversed(find_citations(title)):
        if citation.number:
            title = title[: citation.start] + title[citation.end :]
    return tidy(_COMMON.sub(" ", PLACES.sub("", title.lower()))).strip(" ,")


def is_on_topic(act: Act, topic: str, *, has_close_passage: bool) -> bool:
    """Return whether an act's title shares enough pairs of adjacent words with a topic.

    `has_close_passage` says that a search for the topic matched the act's text well. That lowers
    the bar, but is not enough alone, because a long act mentions many topics.
    """
    in_title, wanted = (
        set(pairwise(re.findall(r"\w+", words))) for words in (topic_of(act.title), topic)
    )
    if has_close_passage:
        return bool(in_title & wanted) or act.kind == "law"  # a law's title is too short to compare
    return len(in_title & wanted) > MIN_SHARED * min(len(in_title), len(wanted))
