"""The words of the hall are found in the language asked for."""

import re
from unittest.mock import Mock

import pytest

from hub.catalogue import LANGUAGES, areas, catalogue, fill, text
from hub.catalogue.areas import ROOT


def test_a_text_is_found_in_both_languages_and_filled() -> None:
    assert text("vi", "cli.no_session", session=3) == "Hồ sơ không có kỳ họp 3."
    assert text("en", "cli.no_session", session=3) == "There is no session 3 in the record."


@pytest.mark.parametrize("language", LANGUAGES)
def test_the_areas_come_together_and_nobody_can_change_them(language: str) -> None:
    texts = catalogue(language)
    assert {"words.product", "cli.about"} <= texts.keys()
    assert not hasattr(texts, "__setitem__")


def test_a_text_reads_only_the_file_of_its_area(monkeypatch) -> None:
    read = Mock(wraps=areas._read_area)
    monkeypatch.setattr(areas, "_read_area", read)
    texts = areas.Catalogue("en", {"desk.open": "Begin"})
    assert texts["desk.open"] == "Begin"
    assert texts.get("nowhere.thing") is None
    assert "cli.about" in texts
    read.assert_called_once_with("en", "cli")


def test_what_is_not_there_is_a_bug_and_says_so() -> None:
    with pytest.raises(KeyError, match=r"words\.unknown"):
        text("vi", "words.unknown")
    with pytest.raises(KeyError, match="session"):
        text("vi", "cli.no_session")
    with pytest.raises(LookupError, match="fr"):
        catalogue("fr")


def test_the_portal_never_says_all_of_a_count_that_may_be_one() -> None:
    words = "".join(file.read_text("utf-8") for file in ROOT.glob("portal/*/words/vi.json"))
    assert "Xem {count} phát biểu" in words
    assert re.findall(r"(?i)\bcả \{count\}.*", words) == []


@pytest.mark.parametrize("count", [0, 2, 21, "1,000", "1.000", "1.5"])
def test_only_one_takes_the_singular(count: object) -> None:
    assert fill("{count} {count:day|days}", {"count": count}) == f"{count} days"


def test_each_count_chooses_its_own_form() -> None:
    message = text("en", "refusals.no_quorum", present="1", total=85, needed=1)
    assert message == "No quorum: 1 of 85 delegates is present, 1 is needed."


def test_a_word_without_its_count_is_plural_and_values_are_not_patterns() -> None:
    assert fill("{count:day|days} of {name}", {"name": "{a:b|c}"}) == "days of {a:b|c}"
