"""The speech bench counts fairly, and says what it lacks."""

import json
from pathlib import Path

import pytest

from bench.__main__ import UNABLE, main
from bench.speech import write_wave
from bench.speech_clips import TEXTS, half_of
from bench.speech_scoring import compare, normalise, paired_interval
from tests.office.decisions.record.transcripts.conftest import model
from tests.office.decisions.record.transcripts.reciting import (
    SENTENCE,
    reciting_model,
    spoken_samples,
)

__all__ = ["model"]


@pytest.fixture
def clips(tmp_path: Path) -> str:
    name = next(name for name in "abcdefgh" if half_of(name) == "held-out")
    write_wave(tmp_path / f"{name}.wav", spoken_samples())
    (tmp_path / TEXTS).write_text(f"{name}.mp3|-N {SENTENCE.replace('thông', 'thôn')}|0-2\n")
    return str(tmp_path)


@pytest.mark.parametrize(
    ("written", "said"),
    [
        ("Hòa, KỸ!", "hoà kĩ"),
        ("2.025", "hai ngàn không trăm hai mươi lăm"),
        ("104,5%", "một trăm lẻ bốn phẩy năm phần trăm"),
    ],
)
def test_ways_of_writing_are_no_errors(written: str, said: str) -> None:
    assert normalise(written) == normalise(said)


def test_a_wrong_tone_a_lost_word_and_an_added_word_are_errors() -> None:
    result = compare(normalise("tôi xin hỏi về ngân sách"), normalise("tối hỏi về ngân sách xã"))
    assert result == (3, {1: 2, 2: 3, 3: 4, 4: 5})


def test_the_interval_includes_zero_only_if_the_speeches_disagree() -> None:
    low, high = paired_interval([-5, 5] * 5, [100] * 10)
    assert low < 0 < high
    assert paired_interval([-5] * 10, [100] * 10) == (-5, -5)


def test_what_is_missing_is_named(clips: str, capsys: pytest.CaptureFixture[str]) -> None:
    cases = {"FOLDER": [], TEXTS: [f"{clips}/none"], "models install": [clips, "--model", clips]}
    for advice, arguments in cases.items():
        assert main(["speech", *arguments]) == UNABLE
        assert advice in capsys.readouterr().err


@pytest.mark.slow
@pytest.mark.timeout(300)
def test_both_sides_are_measured(
    clips: str, model: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    assert main(["speech", "--quick", clips, "--model", str(model)]) == 0
    figures = json.loads(capsys.readouterr().out)
    assert figures["held-out"]["word_error_percent"]["product"] == 14.3
    assert figures["held-out"]["uncertain_recall_percent"] == 100
    assert figures["invented_words"]["product"] == {"alone": 0, "between_speech": 0}
    assert figures["invented_words"]["baseline"]["alone"] > 0


@pytest.mark.slow
@pytest.mark.timeout(300)
def test_another_model_can_be_the_baseline(
    clips: str, model: Path, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    (tmp_path / "other").mkdir()
    other = reciting_model(tmp_path / "other", "Đề nghị trưởng")
    assert main(["speech", "--quick", clips, "--model", str(model), "--against", str(other)]) == 0
    errors = json.loads(capsys.readouterr().out)["held-out"]["word_error_percent"]
    assert errors == {"product": 14.3, "baseline": 57.1}
