"""The model that the tests of transcripts listen with."""

from pathlib import Path

import pytest

from tests.office.decisions.record.transcripts.reciting import reciting_model
from tests.support.machine import require


@pytest.fixture(scope="session")
def model(tmp_path_factory: pytest.TempPathFactory) -> Path:
    require("speech recognition")
    return reciting_model(tmp_path_factory.mktemp("reciting"))
