"""Tells whether some words of a sentence are a person's name. It never learns who wrote them.

Most Vietnamese names are ordinary words too, so a name needs evidence: a title, a family name, or a
capital that nothing else explains.
"""

from enum import Enum, auto

from office.text.privacy.proper_names import proper_names
from office.text.privacy.sentences import Sentence, sentence_spans
from office.text.privacy.vocabulary import phrases

FULL_NAME = 3  # words
LONGEST_PROPER_NAME = 12


class Reading(Enum):
    WORD = auto()  # an ordinary word, a body, a place, or a part of a longer name
    DOUBTFUL = auto()
    NAME = auto()


def read(sentence: Sentence, at: int, end: int) -> Reading:
    """Return what these words are, taken as a whole."""
    reading = (_read_full if end - at >= FULL_NAME else _read_short)(sentence, at, end)
    if reading is Reading.WORD or not (known := _proper_name_around(sentence, at, end)):
        return reading
    if has_title(sentence, known[0]):
        return reading
    is_bare = known == (at, end) or has_title(sentence, at)  # `Kim Liên`, `Anh Sơn`
    return Reading.DOUBTFUL if is_bare else Reading.WORD


def read_span(text: str, start: int, end: int) -> Reading:
    """Return what the words of `text[start:end]` are."""
    sentence = Sentence(text, *next(span for span in sentence_spans(text) if start < span[1]))
    inside = [at for at, span in enumerate(sentence.spans) if start <= span[0] < end]
    return read(sentence, inside[0], inside[-1] + 1) if inside else Reading.WORD


def is_likely_name(sentence: Sentence, at: int, end: int) -> bool:
    """Return whether doubtful words have a capital that no place or opening explains."""
    if not _are_capitalised(sentence, at, end) or _proper_name_around(sentence, at, end):
        return False
    is_place = follows_place(sentence, at) or sentence.follows("before_place", at)
    if is_place or _is_listed(sentence, at) or sentence.begins_compound(at):
        return False
    return not sentence.is_opening(at) or sentence.precedes("speech", end)


def has_title(sentence: Sentence, at: int) -> bool:
    """Return whether a word follows `ông`, `bà` or `tôi là`, but not `trẻ em` or `chợ Bà`."""
    title = at - 1
    if sentence.follows("forms_of_address", at):
        return sentence.is_accented or sentence.word(title).lower() not in ("cau", "mo", "duong")
    if not sentence.follows("titles", at):
        return False
    if sentence.begins_compound(title - 1) and not sentence.has("titles", title - 1):
        return sentence.has("titles", title - 1, 2)
    if not sentence.word(title).islower() and (
        follows_place(sentence, title) or _follows_capital(sentence, title)
    ):
        return False
    is_clear = sentence.word(title).lower() in ("anh", "em", "mr", "mrs", "ms")
    return sentence.is_accented or is_clear or sentence.follows("clear_unaccented_titles", at)


def follows_place(sentence: Sentence, at: int) -> bool:
    """Return whether a word follows one like `xã`, `kênh` or `Sở`."""
    has_kind = sentence.follows("places", at) or sentence.follows("bodies", at)
    return has_kind and not sentence.follows("no_places", at)


def _read_full(sentence: Sentence, at: int, end: int) -> Reading:
    if _ends_longer_name(sentence, at):
        return Reading.DOUBTFUL if sentence.has("families", at) else Reading.WORD
    if _has_capital_after(sentence, end) and sentence.has("given", end):
        return Reading.NAME if _is_plain_compound(sentence, end) else Reading.DOUBTFUL
    if has_title(sentence, at):
        return Reading.NAME
    if sentence.is_adjacent(at) and sentence.follows("memorials", at):
        return Reading.NAME if sentence.follows("no_places", at) else Reading.DOUBTFUL
    if _are_capitalised(sentence, at, end):
        return Reading.NAME
    is_family = sentence.has("families", at) and not sentence.has("ordinary", at - 1, 2)
    is_prose = all(_is_in_compound(sentence, index) for index in range(at, end))
    return Reading.DOUBTFUL if is_prose and not is_family else Reading.NAME


def _read_short(sentence: Sentence, at: int, end: int) -> Reading:
    if has_title(sentence, at):
        return _read_after_title(sentence, at, end)
    if follows_place(sentence, at):
        is_unclear = sentence.follows("before_person", at) and not _is_in_compound(sentence, at)
        return Reading.DOUBTFUL if is_unclear else Reading.WORD
    if _ends_longer_name(sentence, at) or _has_capital_after(sentence, end):
        return Reading.DOUBTFUL if _may_have_title(sentence, at) else Reading.WORD
    if end - at > 1 and sentence.is_mark(at):
        is_place = sentence.follows("before_place", at) or _is_listed(sentence, at)  # `ở K'Bang`
        return Reading.DOUBTFUL if is_place else Reading.NAME
    if _are_capitalised(sentence, at, end):
        return _read_capitalised(sentence, at, end)
    return _read_pair(sentence, at) if end - at > 1 else _read_syllable(sentence, at)


def _read_after_title(sentence: Sentence, at: int, end: int) -> Reading:
    if size := sentence.phrase_length("offices", at):  # `anh Công an`, but `ông Công an ủi`
        return Reading.DOUBTFUL if sentence.begins_compound(at + size - 1) else Reading.WORD
    if _has_capital_after(sentence, end):
        is_name = sentence.has("middles", end) or sentence.has("given", end)
        return Reading.WORD if is_name else Reading.DOUBTFUL
    if _are_capitalised(sentence, at, end) or _is_family(sentence, at, end):
        return Reading.NAME
    if sentence.has("families", at) and sentence.precedes("middles", end):
        return Reading.DOUBTFUL
    if sentence.begins_compound(at - 1):  # `anh dũng`
        return Reading.DOUBTFUL
    if sentence.begins_compound(at):  # `ông công nhận`, but `ông công trình bày`
        return Reading.NAME if sentence.begins_compound(at + 1) else Reading.DOUBTFUL
    is_verb = end - at == 1 and sentence.has("everyday", at) and sentence.is_joined(end)
    return Reading.DOUBTFUL if is_verb and not _has_verb(sentence, end) else Reading.NAME


def _read_capitalised(sentence: Sentence, at: int, end: int) -> Reading:
    is_pair = end - at > 1
    if is_pair and sentence.begins_compound(at):
        return Reading.DOUBTFUL
    if _is_family(sentence, at, end):
        is_street = sentence.is_joined(at) and sentence.word(at - 1).isdigit()
        is_place = is_street or sentence.follows("before_place", at) or _is_listed(sentence, at)
        return Reading.DOUBTFUL if is_place else Reading.NAME
    is_introduced = _is_introduced(sentence, at)
    if sentence.begins_compound(at - 1) and not is_introduced:  # `mùa Xuân`
        return Reading.WORD
    if sentence.begins_compound(end - 1) and sentence.phrase_length("speech", end) < 2:
        is_unclear = is_pair or (is_introduced and sentence.begins_compound(end))
        return Reading.DOUBTFUL if is_unclear else Reading.WORD
    is_kind = sentence.has("places", at) or sentence.has("bodies", at)
    if is_kind and not (is_pair or _may_have_title(sentence, at)):
        return Reading.DOUBTFUL  # `do Trường nộp`
    if _is_speaker(sentence, at, end):
        return Reading.NAME
    if _is_listed(sentence, at):
        return Reading.DOUBTFUL
    is_name = is_introduced or (is_pair and _is_aside(sentence, at, end))
    return Reading.NAME if is_name else Reading.DOUBTFUL


def _read_pair(sentence: Sentence, at: int) -> Reading:
    """Read two words whose capitals say nothing."""
    end, is_family = at + 2, _is_family(sentence, at, at + 2)
    if sentence.begins_compound(at) or sentence.begins_compound(at - 1):
        return Reading.WORD
    if is_family and sentence.is_accented:
        return Reading.NAME
    if _is_speaker(sentence, at, end) or _is_aside(sentence, at, end):
        return Reading.NAME
    if sentence.begins_compound(at + 1):
        return Reading.WORD
    return Reading.NAME if is_family and _is_introduced(sentence, at) else Reading.DOUBTFUL


def _read_syllable(sentence: Sentence, at: int) -> Reading:
    """Read one word whose capitals say nothing."""
    if _is_in_compound(sentence, at):
        return Reading.WORD
    if _may_have_title(sentence, at):
        return Reading.NAME if _speaks(sentence, at) else Reading.DOUBTFUL
    is_common = any(sentence.has(name, at) for name in ("everyday", "places", "bodies"))
    may_be_name = _is_introduced(sentence, at) or sentence.precedes("speech", at + 1)
    return Reading.DOUBTFUL if may_be_name and not is_common else Reading.WORD


def _proper_name_around(sentence: Sentence, at: int, end: int) -> tuple[int, int] | None:
    names = proper_names()
    for size in range(LONGEST_PROPER_NAME, end - at - 1, -1):
        for first in range(max(0, end - size), at + 1):
            if sentence.phrase(first, size) in names:
                return first, first + size
    return None


def _ends_longer_name(sentence: Sentence, at: int) -> bool:
    """Return whether a name begins earlier, as `Quang Bảy` does in `Lê Quang Bảy`."""
    before = at - 1
    if not sentence.is_adjacent(at) or has_title(sentence, at):
        return False
    if sentence.is_mark(before) or sentence.follows("before_marked_places", at):
        return sentence.is_mark(before) or sentence.is_capitalised(before)
    if not sentence.is_capitalised(at):
        is_family = _is_family(sentence, before, at + 1) and not sentence.has("families", at)
        return is_family and not sentence.has("ordinary", before - 1, 2)
    if not sentence.is_capitalised(before):
        return False
    if _is_family(sentence, at, at + 2) or (
        sentence.has("families", at) and _has_middle(sentence, at)
    ):
        return _is_family(sentence, before, at + 1)
    is_family = sentence.has("families", before) and not sentence.has("before_person", before)
    return is_family or not sentence.is_opening(before)


def _has_middle(sentence: Sentence, at: int) -> bool:
    return sentence.is_joined(at + 1) and sentence.has("middles", at + 1)


def _is_family(sentence: Sentence, at: int, end: int) -> bool:
    """Return whether several words begin with `Thị`, `Y` or a family name that is seldom a word."""
    clear = "clear_families" if sentence.is_accented else "clear_unaccented_families"
    is_highland = sentence.word(at) in ("Y", "H") or sentence.has("clans", at)
    is_highland = is_highland and _are_capitalised(sentence, at, end)
    is_clear = is_highland or sentence.has(clear, at) or sentence.word(at).lower() == "thị"
    return end - at > 1 and is_clear


def _follows_capital(sentence: Sentence, at: int) -> bool:
    """Return whether the previous word has a capital that does not just open the sentence."""
    is_capital = sentence.is_adjacent(at) and sentence.word(at - 1).istitle()
    return is_capital and not sentence.is_opening(at - 1)


def _has_capital_after(sentence: Sentence, end: int) -> bool:
    """Return whether a name goes on, and not with an office as in `ông Công Chủ tịch`."""
    goes_on = sentence.is_capitalised(end - 1) and sentence.word(end).istitle()
    return goes_on and sentence.is_adjacent(end) and not sentence.phrase_length("offices", end)


def _are_capitalised(sentence: Sentence, at: int, end: int) -> bool:
    return all(map(sentence.is_capitalised, range(at, end)))


def _is_in_compound(sentence: Sentence, at: int) -> bool:
    return sentence.begins_compound(at - 1) or sentence.begins_compound(at)


def _is_plain_compound(sentence: Sentence, at: int) -> bool:
    """Return whether a compound starts here whose second word has no capital."""
    return sentence.begins_compound(at) and sentence.word(at + 1).islower()


def _may_have_title(sentence: Sentence, at: int) -> bool:
    """Return whether a word follows `ba` or `chi`, which may be a title without its accent."""
    is_bare = sentence.word(at - 1).isascii() and sentence.phrase(at - 1, 1) in phrases("titles")
    if not (is_bare and sentence.is_joined(at)):
        return False
    return not (sentence.begins_compound(at - 2) or follows_place(sentence, at - 1))


def _is_introduced(sentence: Sentence, at: int) -> bool:
    return sentence.follows("before_person", at) or _may_have_title(sentence, at)


def _has_verb(sentence: Sentence, end: int) -> bool:
    return sentence.precedes("speech", end) or sentence.precedes("auxiliaries", end)


def _speaks(sentence: Sentence, at: int) -> bool:
    """Return whether a verb of speech follows, but not as in `quyền tố cáo`."""
    is_noun = sentence.has("everyday", at) and sentence.has("word_names", at)
    return sentence.precedes("speech", at + 1) and not is_noun


def _is_speaker(sentence: Sentence, at: int, end: int) -> bool:
    """Return whether the words are the subject in `Bảy kể` or `Tuấn đã đến`."""
    if sentence.is_joined(at) and not _is_introduced(sentence, at):
        return False
    if end - at == 1 and sentence.has("everyday", at):
        return _speaks(sentence, at) and sentence.has("given", at)
    is_given = end - at == 1 and (sentence.has("given", at) or sentence.has("middles", at))
    return _has_verb(sentence, end) if is_given else sentence.precedes("speech", end)


def _is_aside(sentence: Sentence, at: int, end: int) -> bool:
    """Return whether commas or brackets set the words off. A line of their own may be a cell."""
    before, after = sentence.gaps[at].strip(" "), sentence.gaps[end].strip(" ")
    opens, closes = before.endswith((",", "(")), after.startswith((",", ")"))
    return (opens or at == 0) and (closes or (opens and end == len(sentence.words)))


def _is_listed(sentence: Sentence, at: int) -> bool:
    """Return whether a word goes on a list of places, as in `các xã Tân Phú, An Bình`."""
    for count in (1, 2):
        has_and = sentence.word(at - 1).lower() in ("và", "va")
        if not (has_and or sentence.gaps[at].strip() in (",", ";", "-", "–")):
            return False
        at -= has_and
        if not sentence.is_capitalised(at - 1):
            return False
        at -= 1
        while sentence.is_joined(at) and sentence.is_capitalised(at - 1):
            at -= 1
        if sentence.has("titles", at) or has_title(sentence, at):
            return False
        if count == 2 or follows_place(sentence, at) or sentence.follows("before_place", at):
            break
    return True
