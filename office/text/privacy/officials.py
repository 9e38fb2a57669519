"""Tells an official's name, work phone and workplace from a citizen's details.

It goes by the words around them, and in doubt they are a citizen's.
"""

import re
from bisect import bisect_left
from collections.abc import Collection, Iterator
from itertools import count

from office.text.privacy.redaction import MASK
from office.text.privacy.sentences import Sentence, Span, sentence_spans

LONGEST_POST = 12  # words, as in `Phó Trưởng phòng Kinh tế, Hạ tầng và Đô thị phường An Bình`
_PHONE = re.compile(r"0[235789]\d{8,9}")


def official_spans(
    text: str, names: Collection[Span], numbers: Collection[Span], addresses: Collection[Span] = ()
) -> Iterator[Span]:
    """Yield those of a text's flagged names, numbers and addresses that belong to an office."""
    flagged = sorted((*names, *numbers, *addresses))
    names, numbers, next_span = set(names), set(numbers), 0
    for start, end in sentence_spans(text) if flagged else ():
        first, next_span = next_span, bisect_left(flagged, (end, 0))
        if first == next_span:
            continue
        sentence = Sentence(text, start, end)
        words = {span: sentence.words_in(span) for span in flagged[first:next_span]}
        people = [words[span] for span in words if span in names and words[span]]
        officials = {at for name in people if _is_official(sentence, name) for at in name}
        citizens = {at for name in people for at in name} - officials
        for span, own in words.items():
            if not own:
                continue
            if span in names:
                is_official = own[0] in officials
            elif (post := _post_before(sentence, own[0], citizens, officials)) is None:
                is_official = False
            elif span in numbers:
                is_official = _is_work_phone(
                    sentence, post, text[slice(*span)], citizens, officials
                )
            else:
                is_workplace = sentence.has_phrase("workplaces", post)
                is_official = is_workplace and sentence.follows("before_workplace", post)
            if is_official:
                yield span


def _is_official(sentence: Sentence, name: range) -> bool:
    end = name[-1] + 1
    has_title = sentence.follows("titles", name[0]) and not sentence.follows("posts", name[0])
    first = name[0] - has_title
    rest = next(at for at in count(end) if not _is_detail(sentence, at))
    if (post := _post_of(sentence, first, name[0])) is not None:
        first = post - sentence.follows("titles", post)
    elif not _has_apposition(sentence, first, end, rest):
        return False
    verbs = (rest, rest + sentence.has("particles", rest))  # `bị`, or `đang bị`
    is_private = any(sentence.has_phrase("after_citizen", at) for at in verbs)
    return not (is_private or sentence.follows("before_citizen", first))


def _post_of(sentence: Sentence, title: int, name: int) -> int | None:
    """Return where the post before a name starts: `bác sĩ Lê Hoa`, `cán bộ phụ trách: bà Hoa`."""
    is_introduced = sentence.gaps[title].strip() == ":" or sentence.follows("being", title)
    if not is_introduced and (title < name or sentence.has("particles", name - 1)):
        return None
    post = next((at for at in _details_before(sentence, title) if _is_post(sentence, at)), None)
    last = title - is_introduced
    is_joined = post is not None and all(map(sentence.is_joined, range(post + 1, last + 1)))
    return post if is_joined else None


def _has_apposition(sentence: Sentence, first: int, end: int, rest: int) -> bool:
    """Return whether the words from `end` to `rest` give the post of the name before them.

    In `bà Lan, cán bộ xã đã hướng dẫn`, the post begins another clause.
    """
    if sentence.has("being", end):
        return _is_post(sentence, end + 1)
    if _is_post(sentence, end - 1):  # the flag has run on over `Chủ` in `Lê Hoa Chủ tịch`
        return True
    gap = sentence.gaps[end].strip()
    is_contact = sentence.follows("before_work_phone", first)
    has_post = _is_post(sentence, end) or (is_contact and sentence.has_phrase("workplaces", end))
    is_closed = rest == len(sentence.words) or any(
        map(str.strip, sentence.gaps[end + 1 : rest + 1])
    )
    return has_post and gap in ("", ",", "(", "-", "–") and (is_closed or is_contact)


def _is_post(sentence: Sentence, at: int) -> bool:
    """Return whether a public post starts here, and not `cán bộ hưu trí` or a firm's director."""
    size = sentence.phrase_length("posts", at)
    return bool(size) and not sentence.has_phrase("private_posts", at + size)


def _details_before(sentence: Sentence, at: int) -> Iterator[int]:
    for index in range(at - 1, max(at - 2 * LONGEST_POST, 0) - 1, -1):
        if MASK in sentence.gaps[index + 1] or not _is_detail(sentence, index):
            return
        yield index


def _is_detail(sentence: Sentence, at: int) -> bool:
    lists = ("posts", "workplaces", "post_details")
    if any(sentence.phrase_length(name, at - back) > back for name in lists for back in range(3)):
        return True
    if sentence.has("titles", at) or at >= len(sentence.words):
        return False
    is_second = sentence.word(at - 1).istitle() and sentence.begins_compound(at - 1)
    return is_second or (sentence.word(at)[0].isupper() and at > 0)


def _post_before(
    sentence: Sentence, at: int, citizens: Collection[int], officials: Collection[int]
) -> int | None:
    """Return where the official or the office begins whose contact starts at this word."""
    details = list(_details_before(sentence, at))
    found = None
    for index in (*details, at - len(details) - 1):
        if index in citizens:
            return None
        if index in officials and MASK not in sentence.gaps[index + 1]:
            return index
        is_office = _is_post(sentence, index) or sentence.has_phrase("workplaces", index)
        found = index if is_office and index in details else found
    return found


def _is_work_phone(
    sentence: Sentence,
    post: int,
    number: str,
    citizens: Collection[int],
    officials: Collection[int],
) -> bool:
    """Return whether a number after an office is its own. A mobile one needs a name or a call."""
    digits = re.sub(r"\D", "", number.replace("+84", "0"))
    if not _PHONE.fullmatch(digits) or re.search(r"[^\W\d]", number):
        return False
    is_hotline = any(sentence.has_phrase("hotlines", at) for at in range(post, post + LONGEST_POST))
    is_landline = digits[1] == "2" and not citizens and MASK not in "".join(sentence.gaps)
    return (
        post in officials
        or is_hotline
        or is_landline
        or sentence.follows("before_work_phone", post)
    )
