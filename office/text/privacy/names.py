"""Finds people's names, with or without capitals and accents."""

import re
from collections.abc import Iterator
from itertools import takewhile

from office.text.privacy.vocabulary import MARK, Clause

LONGEST_NAME = 5
SHORTEST_PLACE_LIST = 5  # among so many people, more than one would look like a name
_TITLES_WITHOUT_ACCENTS = ("anh", "em", "trai", "mr", "mrs", "ms")
_GENDER_MIDDLES = ("thị", "thi", "văn", "van")
_UNIT = "(?:xã|phường|quận|huyện|thị xã|thị trấn)"
_PLACE_LIST = re.compile(rf"\b[Cc]ác {_UNIT}(?:, {_UNIT}){{0,3}}:? ([\w, ]+)")


def name_spans(clause: Clause) -> Iterator[tuple[int, int]]:
    for at in range(len(clause.words)):
        if length := max(
            find(clause, at) for find in (_full_name, _name_after_title, _highland_name)
        ):
            yield clause.span(at, length)


def without_listed_places(text: str, spans: list[tuple[int, int]]) -> list[tuple[int, int]]:
    """Return the spans without those that are places in a list of places.

    In `các phường: Tương Mai, Hoàng Mai, …`, the only item that looks like a name is a place.
    """
    places = set()
    for match in _PLACE_LIST.finditer(text):
        items = list(takewhile(str.istitle, match[1].split(", ")))
        inside = [span for span in spans if match.start() <= span[0] < match.end()]
        name = text[slice(*inside[0])] if len(inside) == 1 else ""
        if len(items) >= SHORTEST_PLACE_LIST and name in items and len(name.split()) == 2:
            places.add(inside[0])
    return [span for span in spans if span not in places]


def _full_name(clause: Clause, at: int) -> int:
    if not (clause.has("families", at) or _is_rare_family(clause, at)):
        return 0
    if _has_title(clause, at) or clause.follows("introductions", at):
        return _name_length(clause, at)
    if _follows_place(clause, at):
        return 0
    if (capitals := _capitals(clause, at)) > 1:
        return capitals if _is_capitalised_name(clause, at, capitals) else 0
    return _name_length(clause, at) if _is_lowercase_name(clause, at) else 0


def _highland_name(clause: Clause, at: int) -> int:
    """Return the number of words in a highland name that starts here, or 0.

    `Y Blơm Niê` and `H'Hen Niê` begin with a mark of gender, and `Rơ Châm Long` with the family.
    """
    word, capitals = clause.word(at), _capitals(clause, at)
    if _follows_place(clause, at) or clause.word(at + 1) in ("Tế", "Te", "Dược", "Khoa", "Học"):
        return 0
    if 0 < clause.phrase_length("clans", at) < capitals:
        return capitals
    if at > 0 and clause.is_capitalised(at - 1) and clause.has("before_marked_places", at - 1):
        return 0
    if re.match(MARK, word):
        return capitals or int(word[0].isupper())
    is_marked = word in ("Y", "H") and (capitals > 2 or clause.has("given", at + 1))
    return capitals if is_marked and capitals > 1 else 0


def _is_rare_family(clause: Clause, at: int) -> bool:
    """Return whether a word must be a family name, because `Thị` or `Văn` follows it."""
    middle = clause.word(at + 1)
    if middle.lower() not in _GENDER_MIDDLES or _is_ordinary(clause, at + 1):
        return False
    titled = clause.follows("titles", at) and clause.has("given", at + 2)
    return titled or (middle == "Thị" and _capitals(clause, at) > 2)


def _is_capitalised_name(clause: Clause, at: int, length: int) -> bool:
    if clause.has("ordinary", at, 2) and clause.word(at + 1) != "Thi":
        return False
    if length > 2 and clause.word(at + 1).lower() in _GENDER_MIDDLES:
        return True
    if at > 1 and clause.is_capitalised(at - 1):
        return False
    clear = clause.has("clear_families", at)
    if length == 2:  # Cao Bằng and Hà Giang are provinces
        is_preposition = clause.word(at) == "Do" and clause.has("authorities", at + 1, 2)
        return clear and clause.has("given", at + 1) and not is_preposition
    return clear or clause.has("middles", at + 1) or clause.follows("roles", at)


def _is_lowercase_name(clause: Clause, at: int) -> bool:
    if not clause.word(at + 2).isalpha() or _is_ordinary(clause, at):
        return False
    unaccented = "".join(clause.words[at : at + 3]).isascii()
    clear = clause.has("clear_unaccented_families" if unaccented else "clear_families", at)
    clear = clear or clause.follows("roles", at) or clause.follows("titles", at)
    given = clause.has("given", at + 2)
    if clause.word(at + 1).lower() not in _GENDER_MIDDLES:
        long = clause.has("middles", at + 2) and clause.has("given", at + 3)
        ordinary = _is_ordinary(clause, at + 2) and not clear
        return clause.has("middles", at + 1) and (long or given) and not ordinary
    if clause.has("ordinary", at + 1, 2):
        return clear and given
    return clear or given or clause.word(at + 1).lower() in ("thị", "văn")


def _name_length(clause: Clause, at: int) -> int:
    """Return the number of words in the name that starts here, by the word lists; 0 if only one."""
    end = at + (3 if clause.word(at + 1).lower() in (*_GENDER_MIDDLES, "a") else 1)
    while end - at < LONGEST_NAME and (clause.has("given", end) or clause.has("middles", end)):
        end += 1
    length = min(end, len(clause.words)) - at
    return length if length > 1 else 0


def _name_after_title(clause: Clause, at: int) -> int:
    """Return the number of words in a name that follows a title or an introduction here, or 0."""
    if clause.follows("introductions", at) and clause.word(at).lower() not in ("là", "la"):
        return _capitals(clause, at) or _name_length(clause, at) or 1
    if not clause.follows("titles", at):
        return 0
    if _has_title(clause, at):
        is_verb = clause.has("compounds", at, 2) and not clause.has("compounds", at + 1, 2)
        return _capitals(clause, at) or int(clause.has("given", at) and not is_verb)  # `bà liên hệ`
    # `ba Lan` or `ba do thi lan`: an ambiguous title needs more evidence.
    if _is_ordinary(clause, at - 1) or _follows_place(clause, at):
        return 0
    if clause.has("families", at) and clause.has("middles", at + 1) and clause.has("given", at + 2):
        return _name_length(clause, at)
    lone = _capitals(clause, at) == 1 and clause.has("given", at)
    return int(lone and (at == 1 or clause.word(at - 1).islower()))


def _has_title(clause: Clause, at: int) -> bool:
    title = clause.word(at - 1)
    if not clause.follows("titles", at) or _is_ordinary(clause, at - 1):
        return False
    # `chợ Bà Chiểu`, `xa chau son` and `huyện Đông Anh Hà Nội` are places.
    if (title.istitle() or title.isascii()) and _follows_place(clause, at - 1):
        return False
    if title.istitle() and at > 2 and clause.is_capitalised(at - 2):
        return False
    if title.lower() in _TITLES_WITHOUT_ACCENTS and clause.is_capitalised(at):
        return True
    return not title.isascii() or clause.follows("clear_unaccented_titles", at)


def _follows_place(clause: Clause, at: int) -> bool:
    """Return whether a word follows one for a kind of place.

    `cho` and `den` do not count: they are far more often "for" and "to" than an unaccented market
    and temple.
    """
    return clause.follows("places", at) and clause.word(at - 1).lower() not in ("cho", "den")


def _is_ordinary(clause: Clause, at: int) -> bool:
    return clause.has("ordinary", at - 1, 2) or clause.has("ordinary", at, 2)


def _capitals(clause: Clause, at: int) -> int:
    lowercase = (offset for offset in range(LONGEST_NAME) if not clause.is_capitalised(at + offset))
    return next(lowercase, LONGEST_NAME)
