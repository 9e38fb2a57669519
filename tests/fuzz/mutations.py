"""Changes to text, JSON and XML that mostly leave them well-formed, to get past the syntax."""

import re
from collections.abc import Callable
from random import Random

Mutation = Callable[[bytes, Random], bytes]

STRETCHED_BYTES = 60_000  # a quadratic step takes seconds on this much
NUMBERS = [
    *("0", "-1", "00", "13", "32", "61", "128", "256", "9999", "16385", "65536", "1048577"),
    *(str(2**31 - 1), str(2**32), str(2**63), "9" * 30, "9" * 5000),
    *("0.5", "1e9", "1e308", "1e999", "nan", "inf", "²", "①", "٣", ""),
]
JSON_VALUES = [b"null", b"true", b"[]", b"{}", b'""', b'"\\ud800"', b'"\\u0000"', b"1.5", b"[[0]]"]
LETTERS = " \t\n\r\f\xa0\xad\u0301\u2028\ufeff.,;:-–/\\|()[]“”\"'*_#%…İßĐ0aAI"

_NUMBER = re.compile(rb"\d+")
_WORD = re.compile(rb"[\w\x80-\xff]+|[^\w<>\"]")
_LINE = re.compile(rb"[^\n]*\n")
_QUOTED = re.compile(rb'(?<==")[^"<]*(?=")')
_ATTRIBUTE = re.compile(rb' (?!xmlns)[\w:-]+="[^"<]*"')
_TEXT = re.compile(rb"(?<=>)[^<>]+(?=</)")
_TAG = re.compile(rb"<([\w:.-]+)[^<>]*>")
_JSON_VALUE = re.compile(rb'(?<=[:\[])(?:"[^"]*"|[\w.-]+)')


def _find(pattern: re.Pattern[bytes], data: bytes, random: Random) -> slice:
    """Return where a random match lies, or an empty place."""
    match = pattern.search(data, random.randint(0, len(data))) or pattern.search(data)
    return slice(*match.span()) if match else slice(0, 0)


def _find_element(data: bytes, random: Random) -> slice:
    """Return where a random XML element lies, with its content."""
    tag = _find(_TAG, data, random)
    if not (opening := _TAG.match(data[tag])) or opening[0].endswith(b"/>"):
        return tag
    closing = b"</%s>" % opening[1]
    end = data.find(closing, tag.stop)
    return slice(tag.start, end + len(closing)) if end >= 0 else tag


def _put(data: bytes, place: slice, new: bytes) -> bytes:
    return data[: place.start] + new + data[place.stop :]


def _shuffle(find: Callable[[bytes, Random], slice]) -> Mutation:
    """Return a mutation that drops or doubles a piece, or puts another there or beside it."""

    def mutate(data: bytes, random: Random) -> bytes:
        place, other = find(data, random), data[find(data, random)]
        old = data[place]
        return _put(data, place, random.choice([b"", old * 2, other, other + old, old + other]))

    return mutate


def _shuffle_matches(pattern: re.Pattern[bytes]) -> Mutation:
    return _shuffle(lambda data, random: _find(pattern, data, random))


def change_number(data: bytes, random: Random) -> bytes:
    return _put(data, _find(_NUMBER, data, random), random.choice(NUMBERS).encode())


def insert_letter(data: bytes, random: Random) -> bytes:
    start = _find(_WORD, data, random).start
    return _put(data, slice(start, start), random.choice(LETTERS).encode())


def change_json_value(data: bytes, random: Random) -> bytes:
    return _put(data, _find(_JSON_VALUE, data, random), random.choice(JSON_VALUES))


def change_xml_value(data: bytes, random: Random) -> bytes:
    """Mutate an attribute's value or an element's text."""
    place = _find(random.choice([_QUOTED, _TEXT]), data, random)
    number = random.choice(NUMBERS).encode()
    return _put(data, place, random.choice([number, random.choice(TEXT)(data[place], random)]))


def nest_element(data: bytes, random: Random) -> bytes:
    """Copy an element to the start of another."""
    start = _find(_TAG, data, random).stop
    return _put(data, slice(start, start), data[_find_element(data, random)])


def stretch(data: bytes, random: Random) -> bytes:
    """Repeat a piece, or nest it in itself, thousands of times."""
    place = _find_element(data, random)
    if (opening := _TAG.match(data[place])) and random.random() < 0.5:
        start, end = opening[0], b"</%s>" % opening[1]
        if data[place].endswith(end) and random.random() < 0.5:
            return _put(data, place, start * 2000 + data[place] + end * 2000)
        return _put(data, place, _repeated(data[place]))
    within = _find(random.choice([_TEXT, _QUOTED]), data, random) if opening else slice(0, None)
    text = data[within]
    start = _find(_WORD, text, random).start
    words = b"".join(_WORD.findall(text, start, start + 200)[: random.choice([1, 1, 2, 3, 6, 20])])
    piece = random.choice([words, words, b" ", random.choice(LETTERS).encode()])
    return _put(data, slice(within.start + start, within.start + start), _repeated(piece))


def _repeated(piece: bytes) -> bytes:
    return piece * (STRETCHED_BYTES // max(len(piece), 1) + 1)


TEXT = [change_number, insert_letter, _shuffle_matches(_WORD), _shuffle_matches(_LINE)]
JSON = [change_number, insert_letter, change_json_value, _shuffle_matches(_JSON_VALUE)]
XML = [
    change_xml_value,
    change_xml_value,
    nest_element,
    _shuffle(_find_element),
    *map(_shuffle_matches, [_ATTRIBUTE, _QUOTED, _TEXT]),
]
