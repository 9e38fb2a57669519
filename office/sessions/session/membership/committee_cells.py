"""Splits a cell of a delegate list's column "Ban" (committee) into committees and posts.

Words that name neither are kept, so that the clerk can be asked about them.
"""

import re
from collections.abc import Iterator, Mapping
from typing import NamedTuple

from office.council.roster.titles import committee_named
from office.kit.tabular.words import normalize_text

_POSTS = {
    "pho truong": "Phó Trưởng ban",
    "truong": "Trưởng ban",
    "pho": "Phó Trưởng ban",
    "uy vien": "Ủy viên",
    "uv": "Ủy viên",
    "thanh vien": "Ủy viên",
}
_POST = "|".join(_POSTS)
_POST_AT_EDGE = re.compile(rf"^({_POST})( ban)?\b|(?<!thanh)(?<!moi) ({_POST})( ban)?$")
_FILLER = re.compile(r"\b((khong )?chuyen trach|kiem nhiem)\b|^(khong( co| tham gia)?|0)$")
# A name may contain these too: `Ban Văn hóa, Xã hội`.
_SEPARATOR = re.compile(r"([()]|(?:(?:[,\n/:+&–—-]|\bkiêm\b(?! nhiệm)|\bvà\b) *)+)", re.I)
_MAX_NAME_FRAGMENTS = 5


class Entry(NamedTuple):
    written: str
    committee: str  # empty if the words name none
    post: str  # empty if the cell states none


def read_cell(cell: str, bodies: Mapping[str, str], council: str) -> list[Entry]:
    """Return the entries of a cell. `bodies` has the kinds of the council's bodies by name."""
    parts = (list(_entries(part, bodies, council)) for part in cell.split(";"))
    return [entry for entries in parts for entry in _attach_posts(entries)]


def split_post(written: str) -> tuple[str, str]:
    words = " ".join(_FILLER.sub("", normalize_text(written)).split())
    post = ""
    if match := _POST_AT_EDGE.search(words):
        post = _POSTS[match[1] or match[3]]
        words = (words[: match.start()] + words[match.end() :]).strip()
    words = words.replace("hoi dong nhan dan", "hdnd")
    return post, words and f"ban {words.removeprefix('ban ')}"


def _entries(text: str, bodies: Mapping[str, str], council: str) -> Iterator[Entry]:
    """Yield the entries of one part of a cell. Adjacent unknown words make a single entry."""
    fragments = _SEPARATOR.split(text)  # words and separators in turn
    start = 0
    unread = ""
    while start < len(fragments):
        end, committee = _longest_name(fragments, start, bodies, council)
        written = "".join(fragments[start:end])
        post, name = split_post(written)
        before = fragments[start - 1] if start else ""
        start = end + 1
        is_unread = bool(name) and not committee
        if unread and (not is_unread or post or normalize_text(written).startswith("ban ")):
            yield Entry(unread.strip(), "", split_post(unread)[0])
            unread = ""
        if is_unread:
            unread += before + written if unread else written
        elif committee or post:
            yield Entry(f"({written})" if before == "(" else written.strip(), committee, post)
    if unread:
        yield Entry(unread.strip(), "", split_post(unread)[0])


def _longest_name(
    fragments: list[str], start: int, bodies: Mapping[str, str], council: str
) -> tuple[int, str]:
    """Return where the committee named from `start` on ends, or else the end of one fragment."""
    result = start + 1, ""
    for last in range(start, len(fragments), 2)[:_MAX_NAME_FRAGMENTS]:
        if not split_post(fragments[last])[1]:
            break
        name = split_post("".join(fragments[start : last + 1]))[1]
        if committee := committee_named(name, bodies, council):
            result = last + 1, committee
        if "hdnd" in name:  # whatever follows would pass as the council's name
            break
    return result


def _attach_posts(entries: list[Entry]) -> list[Entry]:
    """Give a post that stands alone to its neighbour, unless it could belong to either."""
    result: list[Entry] = []
    while entries:
        entry = entries.pop(0)
        alone = not split_post(entry.written)[1]
        previous = alone and result and not result[-1].post
        following = alone and entries and not entries[0].post
        if previous and (not following or entry.written.startswith("(")):
            result[-1] = result[-1]._replace(post=entry.post)
        elif following and not previous:
            entries[0] = entries[0]._replace(post=entry.post)
        else:
            result.append(entry)
    return result
