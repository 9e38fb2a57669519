"""A correction keeps the times of what it leaves, and of what it replaces."""

import unicodedata

import pytest
from hypothesis import given
from hypothesis import strategies as st

from hub.errors import UserError
from office.decisions.record.transcripts.queries import Word
from office.decisions.record.transcripts.rules import (
    apply_correction,
    clear_doubts,
    in_passages,
    runs,
    split,
    spread,
    text_of,
)

HEARD = [Word("trưởng", 1, 1.4), Word("thông", 1.5, 2, unsure=True), Word("ký", 3, 3.2)]


@pytest.mark.parametrize(
    ("typed", "new"),
    [
        ("trưởng thôn ký", [("thôn", 1.5, 2)]),
        ("trưởng thôn ông ký", [("thôn", 1.5, 1.75), ("ông", 1.75, 2)]),
        ("trưởng thông đã ký", [("đã", 2, 3)]),
        ("Ông trưởng thông ký tên", [("Ông", 1, 1), ("tên", 3.2, 3.2)]),
        ("trưởng ký", []),
        (unicodedata.normalize("NFD", " trưởng\r\n\u200bthông\0\u00a0ký "), []),
    ],
)
def test_new_words_take_the_time_of_the_old(typed: str, new: list[tuple]) -> None:
    words = apply_correction(HEARD, typed)
    assert [(one.text, one.start, one.end) for one in words if one.by_hand] == new
    assert all(one in HEARD for one in words if not one.by_hand)


@given(st.lists(st.sampled_from(["trưởng", "thông", "ký", "xã"]), max_size=8))
def test_any_correction_reads_as_typed_and_never_goes_back_in_time(texts: list[str]) -> None:
    words = apply_correction(HEARD, " ".join(texts))
    times = [time for one in words for time in (one.start, one.end)]
    assert (text_of(words), times) == (" ".join(texts), sorted(times))


def test_passages_end_with_a_sentence_a_pause_or_their_length() -> None:
    texts = ["a.", *["a"] * 18, "a.", *["a"] * 80]
    words = [*spread(texts, 0, 30), Word("b", 32, 33)]
    assert [len(one) for one in in_passages(words)] == [20, 60, 20, 1]


def test_doubts_end_with_the_confirmation() -> None:
    assert [look for look, _ in runs(HEARD, doubting=True)] == ["", "unsure", ""]
    assert runs(HEARD, doubting=False) == [("", HEARD)]


def test_correcting_one_syllable_settles_its_uncertain_pair() -> None:
    heard = [
        Word(text, at, at + 1, unsure=text != "và")
        for at, text in enumerate(["dải", "ngân", "và", "giấy", "tờ"])
    ]
    words = clear_doubts(heard, apply_correction(heard, "giải ngân và giấy tờ"))
    assert [word.text for word in words if word.unsure] == ["giấy", "tờ"]


def test_a_book_is_refused() -> None:
    with pytest.raises(UserError, match="too_long"):
        split("a " * 30_001)
