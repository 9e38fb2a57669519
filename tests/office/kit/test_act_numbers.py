"""Every field, text and search reads an act's number alike."""

import unicodedata

import pytest

from office.decisions.library.reading.acts import read_act
from office.decisions.library.reading.citations import find_citations
from office.decisions.record.resolutions.effect import name_in
from office.kit.act_numbers import find_numbers, normalize_number, spell_numbers
from office.kit.search.question import parse_question

NUMBER = "05/2021/NQ-HĐND"
SPELLINGS = (
    *(NUMBER, "5/2021/NQ-HĐND", "005/2021/NQ-HDND", "5/2021/nq-hđnd", "5/2021/Nq-Hdnd"),
    *("05 / 2021 / NQ – HĐND", "5-2021-NQ-HĐND", "05_2021_NQ-HDND", "5.2021.NQ.HĐND"),
    *("05/2021/NQHĐND", "05/2021/NQ HĐND", "05/2021/NQ/HÐND", "5 2021 nq hdnd", "05/2021NQ—HĐND"),
)


@pytest.mark.parametrize("typed", SPELLINGS)
def test_all_readers_agree(typed):
    assert normalize_number(unicodedata.normalize("NFD", f"Nghị quyết số {typed}.")) == NUMBER
    assert name_in(typed, "") == (NUMBER, 2021)
    assert read_act([f"Số: {typed}", "NGHỊ QUYẾT", "Về mức chi"], "a.txt").number == NUMBER
    assert [cited.number for cited in find_citations(f"Theo Nghị quyết {typed} này.")] == [NUMBER]
    assert parse_question(f"NQ{typed} còn hiệu lực không").exact == ["5 2021 nq hdnd"]


@pytest.mark.parametrize("typed", ["5/2021", "05 / 2021", "5-2021", "nq5.2021", "số 05–2021"])
def test_a_number_without_its_code(typed):
    assert parse_question(typed).exact == ["5 2021"]
    assert name_in(typed, "") == (NUMBER, 2021)
    assert normalize_number(typed) == ""


@pytest.mark.parametrize(("issuer", "number"), [("HĐND TỈNH AN HÒA", NUMBER), ("CHÍNH PHỦ", "")])
def test_a_councils_heading_needs_no_code(issuer, number):
    assert read_act([issuer, "Số: 5/2021", "NGHỊ QUYẾT", "Về mức chi"], "a.txt").number == number


@pytest.mark.parametrize("words", ["Điều 2 NQ", "dieu 2 NQ-HĐND", "mục 2 NQ số"])
def test_a_provisions_number_is_not_the_acts(words):
    assert [str(number) for _, number in find_numbers(f"{words} 5/2021")] == ["05/2021"]


@pytest.mark.parametrize(
    ("typed", "number"),
    [
        ("18-nq/tw", "18-NQ/TW"),
        ("72/2025/qh15", "72/2025/QH15"),
        ("8A/2020/tt-btc", "08a/2020/TT-BTC"),
        ("15/qd-ttg", "15/QĐ-TTg"),
        ("1/2011/ttlt-bnv-btc", "01/2011/TTLT-BNV-BTC"),
    ],
)
def test_other_bodies(typed, number):
    assert spell_numbers(f"theo {typed} thì") == f"theo {number} thì"


@pytest.mark.parametrize(
    "words", ["ngày 10/7/2020", "tháng 5/2021", "2/3 số đại biểu", "năm 2021-2025", "200/ngày"]
)
def test_days_and_fractions_are_no_numbers(words):
    assert list(find_numbers(words)) == []
