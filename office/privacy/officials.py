"""Tells an official's name, work phone and workplace from a citizen's details.

It goes by the words around them, and in doubt they are a citizen's. A span is a start and an end in
the text, and a quoted name such as "posts" is a word list in `contexts.toml`.
"""

import re
from bisect import bisect_left
from collections.abc import Collection, Iterator

from office.privacy.redaction import MASK
from office.privacy.sentences import Sentence, sentence_spans

type Span = tuple[int, int]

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
        words = {span: _words_in(sentence, span) for span in flagged[first:next_span]}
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
                is_official = _is_work_phone(sentence, post, text[slice(*span)], officials)
            else:
                is_workplace = sentence.has_phrase("workplaces", post)
                is_official = is_workplace and sentence.follows("before_workplace", post)
            if is_official:
                yield span


def _words_in(sentence: Sentence, span: Span) -> range:
    """Return the indexes of the words that begin inside a span."""
    return range(*(bisect_left(sentence.spans, (edge, 0)) for edge in span))


def _is_official(sentence: Sentence, name: range) -> bool:
    """Return whether a post stands beside a name, and the sentence is not about their own life."""
    first, end = name[0], name[-1] + 1
    post = next((at for at in _details_before(sentence, first) if _is_post(sentence, at)), None)
    is_own = post is not None and all(map(sentence.is_joined, range(post + 1, first + 1)))
    if post is not None and is_own and not sentence.has("particles", first - 1):
        first = post
    elif not any(_follows_name(sentence, at, end) for at in (end - 1, end, end + 1)):
        return False
    first -= sentence.has("titles", first - 1)
    if sentence.follows("before_citizen", first):
        return False
    rest = range(end, min(end + LONGEST_POST, len(sentence.words)))
    return not any(sentence.has_phrase("after_citizen", at) for at in rest)


def _follows_name(sentence: Sentence, at: int, end: int) -> bool:
    """Return whether the post of the name before `end` starts here: `Lê Hoa, trưởng trạm`."""
    if at > end and sentence.word(end) not in ("là", "la"):
        return False
    is_apart = at < len(sentence.words) and (";" in sentence.gaps[at] or "\n" in sentence.gaps[at])
    return _is_post(sentence, at) and not is_apart and not sentence.has("comrades", at, 2)


def _is_post(sentence: Sentence, at: int) -> bool:
    """Return whether a public post starts here, and not `cán bộ hưu trí` or a firm's director."""
    size = sentence.phrase_length("posts", at)
    return bool(size) and not sentence.has_phrase("private_posts", at + size)


def _details_before(sentence: Sentence, at: int) -> Iterator[int]:
    """Yield, backwards, the words before this one that may be part of a post or of its contact."""
    for index in range(at - 1, max(at - 2 * LONGEST_POST, 0) - 1, -1):
        if MASK in sentence.gaps[index + 1] or not _is_detail(sentence, index):
            return
        yield index


def _is_detail(sentence: Sentence, at: int) -> bool:
    """Return whether a word may stand between a post and its holder or its telephone number."""
    lists = ("posts", "workplaces", "post_details")
    if any(sentence.phrase_length(name, at - back) > back for name in lists for back in range(3)):
        return True
    if sentence.has("titles", at):
        return False
    is_second = sentence.word(at - 1).istitle() and sentence.begins_compound(at - 1)
    return is_second or (sentence.word(at)[0].isupper() and at > 0)


def _post_before(
    sentence: Sentence, at: int, citizens: Collection[int], officials: Collection[int]
) -> int | None:
    """Return where the official or the office begins whose contact starts at this word."""
    found = None
    for index in _details_before(sentence, at):
        if index in citizens:
            return None
        if index in officials:
            return index
        if _is_post(sentence, index) or sentence.has_phrase("workplaces", index):
            found = index
    return found


def _is_work_phone(sentence: Sentence, post: int, number: str, officials: Collection[int]) -> bool:
    """Return whether a number after an office is its own. A mobile one needs a name or a call."""
    digits = re.sub(r"\D", "", number.replace("+84", "0"))
    if not _PHONE.fullmatch(digits) or re.search(r"[^\W\d]", number):
        return False
    is_hotline = any(sentence.has_phrase("hotlines", at) for at in range(post, post + LONGEST_POST))
    is_named = post in officials or is_hotline or digits[1] == "2"
    return is_named or sentence.follows("before_work_phone", post)
