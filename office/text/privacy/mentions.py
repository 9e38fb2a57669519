"""Finds the words of a text that agree with somebody's name, and asks `readings` what they are.

A name's first word is the family name and its last the given name, except in the highlands
(`H'Nhung Byă`). For a `protected` person (a denouncer), the family name alone counts too.
"""

from collections.abc import Iterable, Iterator
from itertools import islice, pairwise
from typing import NamedTuple

from hub.meeting.sitting.names import fold
from office.text.privacy.names import name_spans
from office.text.privacy.readings import FULL_NAME, Reading, has_title, is_likely_name, read
from office.text.privacy.sentences import Sentence, sentence_spans
from office.text.privacy.vocabulary import clauses, phrases

END_WORDS = 6  # no real name has more than twice as many


class Mention(NamedTuple):
    """Where a text has or may have a name, and how sure that is."""

    start: int
    end: int
    reading: Reading
    is_likely: bool = False  # if it is doubtful


def find_mentions(names: Iterable[str], text: str, *, protected: bool = False) -> list[Mention]:
    """Return, in order, where a composed (NFC) text has or may have one of the names.

    Beside a sure mention, a likely one counts as sure, or it would fill the other's gap.
    """
    people = [name for name in map(_parse_name, names) if name.words]
    found: list[Mention] = []
    for start, end in sentence_spans(text) if people else ():
        letters = fold(text[start:end])
        likely = [name for name in people if _may_occur(name, letters, protected)]
        if likely:
            sentence = Sentence(text, start, end)
            likely += _fuller_names(text, sentence, likely)
            found += _mentions_in(sentence, likely, protected)
    if any(mention.reading is Reading.NAME for mention in found):
        found = [
            mention._replace(reading=Reading.NAME) if mention.is_likely else mention
            for mention in found
        ]
    return sorted(found)


def given_names(name: str) -> set[str]:
    """Return the words by which somebody of this name may be called, folded."""
    parsed = _parse_name(name)
    return {fold(parsed.words[place]) for place in _given_places(parsed)}


def _given_places(name: Sentence) -> range:
    """Return the positions of the words that may be the given name.

    That is the last one, or any after a highland mark (`Y Thanh Niê`) or before a clan.
    """
    size = len(name.words)
    for at in range(size - 1):
        is_letter = name.word(at).upper() in ("Y", "H", "K") and "." not in name.gaps[at + 1]
        if is_letter and name.word(at + 1).lower() not in ("thị", "văn"):
            return range(at + 1, size)
    has_clan = size > 1 and any(name.has("clans", size - length, length) for length in (1, 2))
    return range(0 if has_clan else max(size - 1, 0), size)


def _parse_name(name: str) -> Sentence:
    """Return a name's words. Of a text that was pasted as a name, keep only the first and last.

    The time to match a name grows with the fourth power of its length.
    """
    whole = Sentence(name, 0, len(name))
    if len(whole.words) <= 2 * END_WORDS:
        return whole
    ends = " ".join([*whole.words[:END_WORDS], *whole.words[-END_WORDS:]])
    return Sentence(ends, 0, len(ends))


def _may_occur(name: Sentence, letters: str, protected: bool) -> bool:
    places = (*_given_places(name), *([0] if protected else []))
    return any(name.spellings[place][0] in letters for place in places)


def _fuller_names(text: str, sentence: Sentence, names: list[Sentence]) -> list[Sentence]:
    letters = {letters for letters, _ in sentence.spellings}
    names = [name for name in names if all(word in letters for word, _ in name.spellings)]
    part = text[sentence.start : sentence.end] if names else ""
    found: list[Sentence] = []
    for start, end in sorted({span for clause in clauses(part) for span in name_spans(clause)}):
        readings = _possible_names(text, sentence, sentence.start + start, sentence.start + end)
        fitting = (full for full in readings if any(_includes(full, name) for name in names))
        found += islice(fitting, 1)
    return found


def _possible_names(text: str, sentence: Sentence, start: int, end: int) -> Iterator[Sentence]:
    """Yield the beginnings of a flagged name that may be all of it, the shortest first.

    The flag may run on: over an office (`Lê Thị Mai Chủ tịch`), or over words without capitals.
    """
    for at, (first, last) in enumerate(sentence.spans):
        if start < first < end:
            goes_on = sentence.is_capitalised(at + 1) and last < end
            if not goes_on or sentence.phrase_length("offices", at + 1):
                yield Sentence(text, start, last)


def _includes(full: Sentence, name: Sentence) -> bool:
    """Return whether a name has all the words of another, in order and in their roles."""
    is_exact = full.is_accented and name.is_accented
    longer, shorter = (
        [word if is_exact else word[0] for word in each.spellings] for each in (full, name)
    )
    rest = iter(longer)
    has_family = len(shorter) > 1 and name.has("families", 0) and not name.has("middles", 0)
    given = shorter[_given_places(name)[0]]
    return (
        all(word in rest for word in shorter)
        and any(longer[place] == given for place in _given_places(full))
        and not (has_family and longer[0] != shorter[0])
    )


def _mentions_in(sentence: Sentence, names: list[Sentence], protected: bool) -> Iterator[Mention]:
    """Yield mentions that do not overlap. A sure one goes first, and then a longer one."""
    found = [match for name in names for match in _matches(sentence, name, protected)]
    found.sort(key=lambda match: (match.reading is not Reading.NAME, match.start - match.end))
    taken: set[int] = set()
    for at, end, reading, _ in found:
        if reading is not Reading.WORD and taken.isdisjoint(range(at, end)):
            taken.update(range(at, end))
            is_likely = is_likely_name(sentence, at, end)
            yield Mention(sentence.spans[at][0], sentence.spans[end - 1][1], reading, is_likely)


def _matches(sentence: Sentence, name: Sentence, protected: bool) -> Iterator[Mention]:
    own = [letters for letters, _ in name.spellings]
    for at, (letters, accents) in enumerate(sentence.spellings):
        if len(own) >= FULL_NAME and letters == "".join(own) and not accents:
            yield Mention(at, at + 1, Reading.NAME)  # `nguyenthihoa`
        if name.is_mark(0) and letters == own[0] + own[1] and has_title(sentence, at):
            yield Mention(at, at + 1, Reading.NAME)  # `chị Hnhung`
        for end in range(at + 1, min(at + len(own), len(sentence.words)) + 1):
            places = _places_in_name(sentence, at, end, own)
            if not places:
                break
            if _is_form(sentence, at, places, name, protected):
                yield Mention(at, end, _read_as(sentence, at, places, name))


def _places_in_name(sentence: Sentence, at: int, end: int, own: list[str]) -> list[int]:
    """Return the position in the name of each word or initial; nothing if one of them has none."""
    places: list[int] = []
    for index in range(at, end):
        letters = sentence.spellings[index][0]
        is_letter = len(letters) == 1 and sentence.words[index].isupper()
        is_initial = is_letter and not sentence.is_mark(index)
        fitting = [
            place
            for place, word in enumerate(own)
            if (word == letters or (is_initial and word[0] == letters)) and place not in places
        ]
        if not fitting or (index > at and not sentence.is_joined(index)):
            return []
        is_last = index == end - 1 and fitting[-1] == len(own) - 1  # Hoàng Văn Hoàng
        places.append(fitting[-1] if is_last else fitting[0])
    return places


def _is_form(
    sentence: Sentence, at: int, places: list[int], name: Sentence, protected: bool
) -> bool:
    """Return whether somebody of this name may be called so: `Hòa`, `N.T. Hòa`, `Hòa Nguyễn`.

    `places` holds the position in the name of each word from `at`.
    """
    end = at + len(places)
    spelled_out = {
        place
        for index, place in enumerate(places, at)
        if sentence.spellings[index][0] == name.spellings[place][0]
    }
    is_in_order = all(place_before < place_after for place_before, place_after in pairwise(places))
    if not spelled_out.isdisjoint(_given_places(name)):
        is_alike = len(set(map(sentence.is_capitalised, range(at, end)))) == 1
        return is_in_order or (0 in spelled_out and is_alike)
    if not (protected and 0 in spelled_out and is_in_order):
        return False
    if len(places) == 1:
        return sentence.is_joined(at) and fold(sentence.word(at - 1)) == "ho"
    goes_on = sentence.is_joined(end) and sentence.word(end)[:1].isupper()
    return all(map(sentence.is_capitalised, range(at, end))) and not goes_on


def _read_as(sentence: Sentence, at: int, places: list[int], name: Sentence) -> Reading:
    """Return how to read words that have the name's letters.

    Accents count: `Hóa` is not `Hòa`.
    """
    end = at + len(places)
    pairs = zip(
        sentence.spellings[at:end], (name.spellings[place] for place in places), strict=True
    )
    other = [typed for typed, own in pairs if typed != own and typed[0] == own[0]]
    if not (other and name.is_accented):
        return read(sentence, at, end)
    if any(accents for _, accents in other):
        # One wrong accent in a full name is a typo, unless it makes another given name.
        is_slip = len(other) == 1 and len(places) >= FULL_NAME
        is_slip = is_slip and (other[0],) not in phrases("given", exact=True)
        return read(sentence, at, end) if is_slip else Reading.WORD
    reading = read(sentence, at, end)
    if not sentence.is_accented or len(places) > 1:
        return reading
    # Beside accented words, `Hoa` is a name of its own, and `dao` is no careless `Đào`.
    is_careless = sentence.is_capitalised(at) or has_title(sentence, at)
    return (
        reading
        if is_careless and tuple(other) not in phrases("given", exact=True)
        else Reading.WORD
    )
