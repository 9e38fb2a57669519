"""The job writes down what was said in the open, and nothing else."""

import os
import subprocess
import sys
from pathlib import Path

import numpy as np
import pytest
from sqlalchemy import select

from bench.speech import write_wave
from bench.speech_noises import noises
from bench.speech_scoring import compare, normalise
from hub.errors import UserError
from hub.meeting.agenda.agenda import StartItem
from hub.meeting.sitting.closed import DecidePrivacy
from hub.meeting.sitting.session import OpenSitting
from hub.meeting.speaking.floor import GiveFloorTo
from hub.settings import Settings
from office.decisions.record.account import Part
from office.decisions.record.drafting.wording import SpeechText
from office.decisions.record.loader import account_in
from office.decisions.record.transcripts.jobs import untranscribed_clips
from office.decisions.record.transcripts.model import RATE, missing_requirement
from office.decisions.record.transcripts.process import start_recogniser
from office.decisions.record.transcripts.queries import clip_of, words_in
from office.decisions.record.transcripts.speeches import speeches_of
from office.decisions.record.transcripts.tables import transcripts
from office.kit.changes import change
from office.sessions.documents.tables import paper_items
from tests.hub.auth.hall import THE_HUB
from tests.hub.meeting.sentences import CHAIR, CLERK
from tests.hub.served import Told
from tests.office.decisions.record.recordings.recorded import HERE, ends
from tests.office.decisions.record.transcripts.heard import cut, hold, said, work
from tests.office.decisions.record.transcripts.reciting import (
    SENTENCE,
    UNSURE,
    spoken,
    spoken_samples,
)
from tests.office.secretariat import Secretariat
from tests.support.real_models import install_real_model

pytestmark = pytest.mark.timeout(120)
SPEAKS = ((CHAIR, GiveFloorTo(person="A5")), (CHAIR, ends))


def doors(*, closed: bool) -> tuple[str, DecidePrivacy]:
    return CHAIR, DecidePrivacy(sitting="B1", closed=closed, reason="công tác nhân sự")


def sitting(office: Secretariat, *script: tuple[str, Told]) -> list[str]:
    """Return the speeches of a sitting, the closed ones too."""
    opening = (CLERK, HERE), (CHAIR, OpenSitting(sitting="B1")), (CHAIR, StartItem(item="2"))
    hold(office, *opening, *script)
    with office.tables() as engine:
        whole = account_in(office.hub.doors.settings, engine, 1, Part.WHOLE)
    return [one.id for one in whole.export.speeches]


@pytest.mark.slow
def test_words_are_timed_and_a_bad_clip_stops_no_other(office: Secretariat, model: Path) -> None:
    damaged, heard, silent = ids = sitting(office, *SPEAKS * 3)
    for one, sound in zip(ids, (None, spoken(), bytes(96_000)), strict=True):
        cut(office, one, sound)
    work(office, model)
    assert said(office) == {heard: SpeechText(SENTENCE, confirmed=False)}
    with office.tables() as engine, engine.connect() as connection:
        words = words_in(connection, 1)[heard]
        origins = dict(connection.execute(select(*transcripts.c["speech", "origin"])).all())
    assert origins == {damaged: "failed", heard: "machine", silent: "machine"}
    assert [one.text for one in words if one.unsure] == [UNSURE]
    assert 0 <= words[0].start < words[-1].end < 5
    assert clip_of(office.hub.doors.settings, 1, "B1", heard)
    assert clip_of(office.hub.doors.settings, 1, "B1", "../1") is None


@pytest.mark.slow
def test_closed_and_secret_speeches_are_passed_over(office: Secretariat, model: Path) -> None:
    later = doors(closed=False), (CHAIR, StartItem(item="3")), *SPEAKS
    _, secret = ids = sitting(office, doors(closed=True), *SPEAKS, *later)
    settings = office.hub.doors.settings
    for one in ids:
        cut(office, one, spoken())
    with office.tables() as engine:
        # So it is read when the settings let exports tell of closed sittings.
        assert list(speeches_of(account_in(settings, engine, 1, Part.WHOLE))) == [secret]
        with change(engine, THE_HUB, 1) as tx:
            mark = tx.insert(paper_items, session=1, item="3")
        work(office, model)
        assert said(office) == {}
        with change(engine, THE_HUB, 2) as tx:
            assert untranscribed_clips(tx.connection, settings) == []
            tx.delete(paper_items, mark)
            assert secret in {one.speech for one in untranscribed_clips(tx.connection, settings)}


@pytest.mark.slow
def test_a_child_that_takes_too_long_is_ended(tmp_path: Path, model: Path) -> None:
    os.mkfifo(tmp_path / "endless")
    with (
        pytest.raises(UserError, match="too_slow"),
        start_recogniser(Settings(speech_model=str(model))) as child,
    ):
        list(child.hear(tmp_path / "endless", 0.1))


def test_what_is_lacking_is_named(tmp_path: Path, model: Path) -> None:
    folders = ("", str(tmp_path), str(model))
    assert [missing_requirement(Settings(speech_model=one)) for one in folders] == [
        "setting",
        "files",
        "",
    ]


@pytest.mark.slow
def test_a_process_with_a_model_yields_to_others_and_opens_no_connection(model: Path) -> None:
    script = f"""
import os, socket
from office.decisions.record.transcripts.model import Model
own, before = socket.create_server(("127.0.0.1", 0)), os.nice(0)
Model({str(model)!r}, "cpu")
assert os.nice(0) > before or before == 19
socket.socket().connect(own.getsockname())"""
    done = subprocess.run([sys.executable, "-c", script], capture_output=True, timeout=100)
    assert done.stderr.endswith(b"PermissionError: speech recognition uses no network\n")


@pytest.mark.exhaustive
@pytest.mark.timeout(900)
def test_a_real_model_writes_the_speech_and_not_the_applause(tmp_path: Path) -> None:
    install_real_model(tmp_path, "speech")
    text = "Tôi đồng ý với báo cáo về tình hình kinh tế xã hội năm nay. Xin cảm ơn."
    voice, hall = spoken_samples(text), noises(6, seed=1)
    write_wave(tmp_path / "clip.wav", np.concatenate([hall["applause"], voice, hall["music"]]))
    hints = ["Giàng Seo Phử", "Báo cáo về tình hình kinh tế xã hội"]
    with start_recogniser(Settings(data_dir=tmp_path)) as child:
        words = [one for some in child.hear(tmp_path / "clip.wav", 400, hints) for one in some]
    heard = " ".join(word.text for word in words)
    assert len(compare(normalise(text), normalise(heard)).matches) >= 6, heard
    assert "Giàng" not in heard
    assert [one.start for one in words] == sorted(one.start for one in words)
    assert 5 < words[0].start < words[-1].end < 7 + len(voice) / RATE
