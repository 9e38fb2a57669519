"""Two people of one name are told apart, by the same words on every screen and paper."""

import unicodedata
from collections import defaultdict
from functools import lru_cache

from msgspec.structs import replace

from hub.meeting.people import Person
from hub.meeting.sitting.names import TONES
from hub.meeting.state.meeting import Meeting

SHORT = 24  # letters that still fit beside a name


def apart(meeting: Meeting) -> dict[str, str]:
    """Return what tells each person who has a namesake from the others of that name.

    It is the first of group, seat and post that all of them have, short and different; else
    their id.
    """
    alike: dict[str, list[Person]] = defaultdict(list)
    for person in meeting.people.values():
        alike[_read(person.name)].append(person)
    result: dict[str, str] = {}
    for some in (some for some in alike.values() if len(some) > 1):
        ids = tuple(entry.id for entry in some)
        known = ((group_of(meeting, entry), entry.seat or "", entry.title) for entry in some)
        result.update(zip(ids, next(filter(_tell, zip(*known, strict=True)), ids), strict=True))
    return result


def told_apart(meeting: Meeting) -> dict[str, Person]:
    """Return everybody as lists show them, `Nguyễn Văn Hùng (Tổ 3)`; not for changing a person."""
    people = dict(meeting.people)
    for who, words in apart(meeting).items():
        people[who] = replace(people[who], name=f"{people[who].name} ({words})")
    return people


def with_apart(meeting: Meeting, person: str | None, name: str) -> str:
    """Return somebody's name for a card or a ballot; the record keeps what voters have read."""
    return with_words(name, apart(meeting).get(person or ""))


def with_words(name: str, words: str | None) -> str:
    """Return a name followed, once, by what tells it apart."""
    return name if words is None or name.endswith(f"({words})") else f"{name} ({words})"


def group_of(meeting: Meeting, person: Person) -> str:
    """Return the short name of a delegate group: a list has no room for all its communes."""
    group = meeting.groups.get(person.group or "")
    return group.name.split(" - ")[0] if group else ""


def _tell(words: tuple[str, ...]) -> bool:
    return len({_read(word) for word in words if 0 < len(word) <= SHORT}) == len(words)


@lru_cache(maxsize=4096)  # the same names, at every change of people
def _read(name: str) -> str:
    """Return a name as it is read aloud: `Hòa` and `Hoà` are one."""
    words = unicodedata.normalize("NFD", name.casefold()).split()
    return " ".join("".join(sorted(word, key=TONES.__contains__)) for word in words)
