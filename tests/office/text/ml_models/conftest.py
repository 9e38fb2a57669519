"""A model server, and a data folder that downloads from it."""

import pytest

from hub.settings import Settings
from tests.office.text.ml_models.published import publishing


@pytest.fixture
def server(monkeypatch):
    with publishing(monkeypatch) as server:
        yield server


@pytest.fixture
def settings(tmp_path, server):
    settings = Settings(data_dir=tmp_path / "data", models_url=server.url, files_spare_mb=0)
    settings.models_dir.mkdir(parents=True)
    return settings
