"""The reference pages say what the code does, and refuse to be made with a gap in them."""

import re
from argparse import ArgumentParser

import msgspec
import pytest

from hub.settings import Settings, default_values, load
from nghitruong.__main__ import COMMANDS
from scripts.reference import commands, glossary, legal_limits, settings
from scripts.reference.edition import Edition
from scripts.reference.glossary import Term
from scripts.reference.pages import Undocumented, written

ROW = re.compile(r"^\| `(\w+)` \| `(NGHITRUONG_\w+)`[^|]*\| `([^`]+)` \|", re.MULTILINE)
MEANINGS, PATTERNS = written("settings")["meanings"], written("settings")["patterns"]


def test_the_defaults_on_the_page_are_the_defaults_when_written_into_a_file() -> None:
    rows = ROW.findall(settings.page())
    assert {name for name, _, _ in rows} == set(Settings.__struct_fields__) - {
        "data_dir",
        "pinned",
        "stored",
    }
    file = "\n".join(f"{name} = {default}" for name, _, default in rows)
    assert msgspec.toml.decode(file, type=Settings) == Settings()


def test_the_variables_on_the_page_are_known(tmp_path) -> None:
    empty = {variable: "" for _, variable, _ in ROW.findall(settings.page())}
    pinned = frozenset(name for name, value in default_values().items() if value == "")
    assert load(tmp_path, empty) == Settings(data_dir=tmp_path, pinned=pinned)


@pytest.mark.parametrize(
    ("meanings", "patterns", "said"),
    [
        ({name: MEANINGS[name] for name in MEANINGS.keys() - {"tls"}}, PATTERNS, "tls has no"),
        (MEANINGS | {"tls": ""}, PATTERNS, "tls has no meaning"),
        (MEANINGS | {"colour": "Gone."}, PATTERNS, "colour is not in the code"),
        (MEANINGS, PATTERNS | {"origins": ""}, "no words for"),
    ],
)
def test_settings_and_meanings_must_match(meanings, patterns, said: str) -> None:
    with pytest.raises(Undocumented, match=said):
        list(settings.server_rows(meanings, patterns, Edition("settings")))


def test_every_command_is_listed_in_english_on_any_terminal(monkeypatch) -> None:
    monkeypatch.setenv("NGHITRUONG_LANGUAGE", "vi")
    page = commands.page()
    listed = re.findall(r"^\| `([\w-]+)(?: \w+)?` \| \| \|", page, re.MULTILINE)
    assert list(dict.fromkeys(listed)) == list(COMMANDS)
    assert "| `--keep N` | keep all | Keep the newest" in page
    assert "--watched" not in page


def test_the_vietnamese_pages_are_vietnamese_on_any_terminal(monkeypatch) -> None:
    monkeypatch.setenv("NGHITRUONG_LANGUAGE", "en")
    assert "| `--data DIR` | `data` | Thư mục lưu dữ liệu. |" in commands.vietnamese()
    assert "| `8000` | 1 đến 65.535 | Cổng TCP để lắng nghe. |" in settings.vietnamese()


def test_the_same_options_lack_a_default_in_both_languages() -> None:
    english = [" | none | " in line for line in commands.page().splitlines() if "| `" in line]
    lines = commands.vietnamese().splitlines()
    assert [" | không có | " in line for line in lines if "| `" in line] == english


def test_a_reworded_text_needs_a_new_translation(monkeypatch) -> None:
    changed = {"meanings": MEANINGS | {"port": "The hub's port."}, "patterns": PATTERNS}
    monkeypatch.setattr(settings, "written", lambda _: changed)
    with pytest.raises(Undocumented) as refusal:
        settings.vietnamese()
    assert str(refusal.value).splitlines() == [
        "scripts/reference/vietnamese.toml, [[settings]]:",
        "add a translation of “The hub's port.”",
        f"remove the unused “{MEANINGS['port']}”",
    ]


def test_an_option_or_a_target_without_words_is_refused() -> None:
    with pytest.raises(Undocumented, match="--mute"):
        commands.option(ArgumentParser().add_argument("--mute"), Edition("commands"))
    with pytest.raises(Undocumented, match="mute"):
        list(commands.targets("demo: ## serve\nmute: demo\n"))


@pytest.mark.parametrize(
    "term",
    [
        Term(code="hub.gone", means="-", key="watch.hub"),
        Term(code="hub.meeting.kinds.Form.GONE", means="-", key="watch.hub"),
        Term(code="hub", means="-", key="watch.gone"),
        Term(code="hub", means="-", key="watch.hub", en="server"),
    ],
)
def test_a_term_that_code_or_catalogue_lack_is_refused(term: Term) -> None:
    with pytest.raises(Undocumented):
        glossary.row(term)


def test_every_law_that_the_limits_cite_is_named_in_full() -> None:
    for page in (legal_limits.english(), legal_limits.vietnamese()):
        for number in set(re.findall(r"\d+/\d{4}/[\w-]+", page)):
            row = rf"^\| {number}\S* \| .*(Luật|Nghị quyết|Nghị định) "
            assert re.search(row, page, re.MULTILINE)


def test_a_cited_law_without_a_title_is_refused(monkeypatch) -> None:
    data = written("legal_limits")
    del data["laws"]["116/2025/UBTVQH15"]
    monkeypatch.setattr(legal_limits, "written", lambda _: data)
    with pytest.raises(Undocumented, match="116/2025/UBTVQH15 has no"):
        legal_limits.english()
