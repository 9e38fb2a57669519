"""Which words are underlined, and what several places say together."""

import unicodedata

import pytest

from office.casework.petitions.evaluation.rules import (
    CONCRETE,
    VAGUE,
    highlight_answer,
    overall_confirmation,
)


def marked(answer: str, mark: str) -> list[str]:
    return [words for line in highlight_answer(answer) for words, its in line if its == mark]


@pytest.mark.parametrize(
    ("sentence", "binds"),
    [
        ("Từ ngày 04/01/2027, bệnh viện cử bác sĩ khám tại trạm.", True),
        ("Sở đã nạo vét 1.200 m cống.", True),
        ("Công trình hoàn thành trong quý II.", True),
        ("Hiện toàn tỉnh còn 19 trạm chưa có bác sĩ.", False),
        ("Sở đã nhận được Công văn 12/HĐND-VP ngày 3/4/2026.", False),
        ("Sở phấn đấu hoàn thành trong tháng 6.", False),
    ],
)
def test_a_day_or_a_counted_deed_is_concrete(sentence: str, binds: bool) -> None:
    assert marked(f"Kính gửi cử tri. {sentence}", CONCRETE) == ([sentence] if binds else [])


def test_evasions_are_marked_and_no_word_is_lost() -> None:
    line = (
        "Về lâu dài, Sở sẽ nghiên cứu, tham mưu chính sách, phấn đấu từng bước khắc phục.  Hết./."
    )
    answer = unicodedata.normalize("NFD", f"{line}\n \n{line}")
    assert marked(answer, VAGUE) == ["sẽ nghiên cứu, tham mưu", "phấn đấu từng bước"] * 2
    assert ["".join(words for words, _ in one) for one in highlight_answer(answer)] == [line, line]


@pytest.mark.parametrize(
    ("words", "together"),
    [
        (["done", "asked", "not_done"], "not_done"),
        (["done", "asked"], "asked"),
        (["done", ""], ""),
        (["done", "done"], "done"),
    ],
)
def test_it_is_done_only_when_every_place_says_so(words: list[str], together: str) -> None:
    assert overall_confirmation(words) == together
