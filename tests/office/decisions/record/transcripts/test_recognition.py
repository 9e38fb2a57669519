"""The steps around the model: finding speech, hints, spelling and invented text."""

import unicodedata
import wave
from itertools import pairwise

import numpy as np
import pytest

from bench.speech_noises import noises
from office.decisions.record.transcripts.hints import rank_hints
from office.decisions.record.transcripts.inventions import without_inventions
from office.decisions.record.transcripts.model import RATE, Heard
from office.decisions.record.transcripts.spelling import Vocabulary
from office.decisions.record.transcripts.voice import find_speech, read_samples
from tests.office.decisions.record.transcripts.reciting import spoken_samples
from tests.support.machine import needs

TITLE = "Báo cáo tình hình kinh tế xã hội"


def heard(text: str, probability: float = 0.4) -> list[Heard]:
    return [Heard(word, at, at + 1, probability) for at, word in enumerate(text.split())]


def text_of(words: list[Heard]) -> str:
    return " ".join(word.text for word in words)


def test_a_clip_is_read_in_mono_at_the_models_rate(tmp_path) -> None:
    tone = np.sin(np.arange(44_100) * 2 * np.pi * 440 / 44_100) * 2**14
    with wave.open(str(tmp_path / "clip.wav"), "wb") as file:
        file.setparams((2, 2, 44_100, 0, "NONE", ""))
        file.writeframes(np.repeat(tone, 2).astype("<i2").tobytes())
    samples = read_samples(tmp_path / "clip.wav")
    assert (samples.dtype, len(samples)) == (np.float32, RATE)
    assert samples.max() == pytest.approx(0.5, abs=0.01)
    assert np.abs(np.fft.rfft(samples, RATE)).argmax() == 440


@needs("speech recognition")
def test_noise_is_no_speech() -> None:
    sounds = noises(3, seed=1) | {"empty": np.zeros(0, np.float32)}
    assert [name for name, sound in sounds.items() if find_speech(sound, 14)] == []


@pytest.mark.slow
@needs("speech recognition")
def test_a_quiet_voice_is_found_after_applause() -> None:
    voice = spoken_samples()
    sound = np.concatenate([voice, noises(5, seed=1)["applause"], voice / 30])
    first, second = find_speech(sound, 14)
    assert first.end < len(voice) + RATE
    assert abs(second.start - (len(sound) - len(voice))) < RATE


@pytest.mark.slow
@needs("speech recognition")
def test_speech_without_pauses_is_cut_and_nothing_is_lost() -> None:
    [whole], parts = (find_speech(spoken_samples(), longest) for longest in (14, 1))
    assert all(part.seconds <= 1 for part in parts)
    assert all(before.end == after.start for before, after in pairwise(parts))
    assert (parts[0].start, parts[-1].end) == whole


@pytest.mark.parametrize(
    ("text", "kept"),
    [
        ("Hết. Hãy subscribe cho kênh Ghiền Mì Gõ Để không bỏ lỡ những video hấp dẫn", "Hết."),
        ("Hết. Xin chào tạm biệt và hẹn gặp lại trong video này.", "Hết."),
        ("Các bạn hãy đăng kí cho kênh lalaschool. Tôi đồng ý.", "Tôi đồng ý."),
        ("Tôi đề nghị, đề nghị, đề nghị, đề nghị, đề nghị tỉnh", "Tôi đề nghị, tỉnh"),
        ("Xã đã đăng ký kênh mương rất rất dài.", "Xã đã đăng ký kênh mương rất rất dài."),
        (TITLE, TITLE),
    ],
)
def test_subtitles_and_loops_are_dropped(text: str, kept: str) -> None:
    assert text_of(without_inventions(heard(text), TITLE)) == kept


def test_an_echo_of_the_prompt_is_dropped_but_a_mumbled_title_stays() -> None:
    prompt = f"Lò Thị Mai, {TITLE}."
    rushed = [Heard(word, 1, 1.02, 0.01) for word in TITLE.split()]
    for echo in (heard(prompt, 0.01), rushed):
        assert text_of(without_inventions(heard("Vâng.") + echo, prompt)) == "Vâng."
    assert text_of(without_inventions(heard(TITLE, 0.01), prompt)) == TITLE


def test_a_misheard_name_is_restored_and_marked() -> None:
    names = Vocabulary([unicodedata.normalize("NFD", "Trần Thị Quyên")])
    words = names.correct(heard("mời bà Trần Thị Quyền, xin"))
    assert text_of(words) == "mời bà Trần Thị Quyên, xin"
    assert [word.text for word in words if not word.probability] == ["Quyên,"]


@pytest.mark.parametrize(
    ("text", "probability"),
    [("Lê Văn Thanh", 0.4), ("Lê Văn Thạnh", 0.4), ("Lê Văn Bình", 0.4), ("Lò Thị Mài", 0.95)],
)
def test_a_name_that_may_be_somebody_elses_stays(text: str, probability: float) -> None:
    names = Vocabulary(["Lê Văn Thanh", "Lê Văn Thành", "Lò Thị Mai"])
    assert names.correct(heard(text, probability)) == heard(text, probability)


def test_the_speakers_own_hints_come_first() -> None:
    people, places = ["Lê Văn Thanh", "Lò Thị Mai"], ["xã An Hòa", "xã Ưu Lộc"]
    hints = rank_hints("Lò Thị Mai", TITLE, "Tổ 1 - các xã Bình Sơn, Ưu Lộc", people, places)
    assert hints[:3] == ["Lò Thị Mai", "xã Ưu Lộc", TITLE]
    assert hints[-2:] == ["Lê Văn Thanh", "xã An Hòa"]
