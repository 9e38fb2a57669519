"""The model that the tests of transcripts listen with."""

from pathlib import Path

import pytest

from tests.machine import require
from tests.office.record.transcripts.reciting import reciting_model


@pytest.fixture(scope="session")
def model(tmp_path_factory: pytest.TempPathFactory) -> Path:
    require("speech recognition")
    return reciting_model(tmp_path_factory.mktemp("reciting"))
