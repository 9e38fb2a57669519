"""A slow model holds up no page, and is not killed for being slow."""

import os
from contextlib import closing
from pathlib import Path

import pytest

from office.text.similarity import process
from office.text.similarity.process import ModelProcess, ModelUnavailable


@pytest.mark.slow
def test_a_page_gives_up_while_the_call_goes_on(tmp_path, monkeypatch):
    monkeypatch.setattr(process, "PAGE_SECONDS", 0)
    os.mkfifo(pipe := tmp_path / "pipe")
    with closing(ModelProcess()) as model:
        with pytest.raises(ModelUnavailable):
            model.call(str, Path.read_text, pipe)
        pipe.write_text("loaded")  # blocks until the child reads
        assert model.call(bool, Path.exists, pipe, patient=True)


@pytest.mark.slow
def test_a_started_call_runs_before_anybody_waits_for_it(tmp_path):
    os.mkfifo(pipe := tmp_path / "pipe")
    with closing(ModelProcess()) as model:
        wait = model.start(str, Path.read_text, pipe, patient=True)
        pipe.write_text("compared")  # blocks until the child reads
        assert wait() == "compared"
