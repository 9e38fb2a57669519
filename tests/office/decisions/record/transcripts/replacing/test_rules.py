"""A phrase is replaced as whole words, and fits the text around it."""

import unicodedata

import pytest

from hub.errors import UserError
from office.decisions.record.transcripts.replacing.rules import (
    SpeechWords,
    corrections_between,
    find_matches,
    parse_correction,
)
from office.decisions.record.transcripts.rules import spread, text_of


def replaced(text: str, old: str, new: str, **options: bool) -> str:
    words = text.split()
    for match in reversed(list(find_matches(words, parse_correction(old, new), **options))):
        words[match.start : match.end] = [match.new]
    return " ".join(words)


@pytest.mark.parametrize(
    ("text", "old", "new", "expected"),
    [
        ("an ban án (an).", "an", "anh", "anh ban án (anh)."),
        ("Dải ngân, DẢI NGÂN", "dải ngân", "giải ngân", "Giải ngân, GIẢI NGÂN"),
        ("vốn “dải ngân”", "Dải ngân", "Giải ngân", "vốn “giải ngân”"),
        ("vốn dải ngân", "DẢI NGÂN", "GIẢI NGÂN", "vốn giải ngân"),
        ("một dải. Ngân sách", "dải ngân", "giải ngân", "một dải. Ngân sách"),
        ("xã phong hãi", "Phong Hãi", "Phong Hải", "xã Phong Hải"),
        ("xã phong hải", "phong hải", "Phong Hải", "xã Phong Hải"),
        ("Cử Tri và Cử Tri", "Cử Tri", "cử tri", "Cử tri và cử tri"),
        ("hoà hòa hóa", unicodedata.normalize("NFD", " hòa\u200b"), "hỏa", "hỏa hỏa hóa"),
        ("bà Thuý", "thuý", "thúy", "bà Thúy"),
        ("của UBNN tỉnh", "UBNN", "UBND", "của UBND tỉnh"),
        ("của UB tỉnh", "ub", "ủy ban", "của ủy ban tỉnh"),
        ("của Ban tỉnh", "ban", "ủy ban", "của Ủy ban tỉnh"),
        (
            "Hải Đông, Phong Hải Đông",
            "Hải Đông",
            "Phong Hải Đông",
            "Phong Hải Đông, Phong Hải Đông",
        ),
        ("ở thành phố Huế", "thành phố", "TP.", "ở TP. Huế"),
        ("ký xong", "ký.", "kỹ.", "kỹ xong"),
        ("5 1,5 5% 15 5.", "5", "6", "6 1,5 5% 15 6."),
        ("là là là", "là là", "là", "là là"),
    ],
)
def test_a_replacement_fits_its_place(text: str, old: str, new: str, expected: str) -> None:
    assert replaced(text, old, new) == expected


def test_accents_can_be_ignored() -> None:
    assert replaced("Đường xá", "duong xa", "đường sá", ignore_accents=True) == "Đường sá"


@pytest.mark.parametrize("phrase", ["", "\u200b", ". ,", "a " * 13, "a" * 121])
def test_both_phrases_must_be_a_few_words(phrase: str) -> None:
    for pair in ((phrase, "a"), ("a", phrase)):
        with pytest.raises(UserError, match="bad_phrase"):
            parse_correction(*pair)


@pytest.mark.parametrize(
    ("after", "expected"),
    [
        ("ông trưởng thôn.", [("trưởng thông", "trưởng thôn"), ("thông", "thôn")]),
        ("ông Trương Thông.", [("trưởng thông", "Trương Thông")]),
        ("trưởng thông.", [("ông trưởng", "trưởng")]),
        ("ông trưởng thông tin.", [("thông", "thông tin")]),
        ("ông, trưởng thông", []),
        ("ông. Trưởng thông.", []),
        ("", []),
    ],
)
def test_an_edit_gives_corrections_to_repeat(after: str, expected: list[tuple[str, str]]) -> None:
    changes = corrections_between("ông trưởng thông.", after)
    assert [correction for change in changes for correction in change] == expected


def test_a_phrase_is_replaced_across_passages_and_found_again() -> None:
    words, new = spread(list("abcde"), 0, 5), spread(list("xyz"), 1, 3)
    text = SpeechWords({1: words[:2], 2: words[2:4], 3: words[4:]})
    text.replace(1, 3, new)
    changed = {id: text_of(passage) for id, passage in text.changed_passages().items()}
    assert changed == {1: "a x", 2: "y z d"}
    assert (text.locate(new, 1), text.locate(new, 4), text.locate(words[:2], 0)) == (1, 1, None)
