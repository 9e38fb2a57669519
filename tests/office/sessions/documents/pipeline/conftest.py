"""The pipeline on one PC, and on both databases."""

from collections.abc import Iterator
from pathlib import Path

import pytest
from sqlalchemy import Engine

from db.engine import OFFICE_FILE
from hub.settings import Settings
from office.kit.database.engine import open_office
from tests.office.sessions.documents.pipeline.mill import Mill
from tests.support.migrated import lay_out


@pytest.fixture
def mill(tmp_path: Path) -> Iterator[Mill]:
    (data := tmp_path / "data").mkdir()
    lay_out(data / OFFICE_FILE)
    office = open_office(data)
    yield Mill(office, Settings(data_dir=data, files_spare_mb=0))
    office.dispose()


@pytest.fixture
def any_mill(tmp_path: Path, office_db: Engine, office_url: str) -> Mill:
    return Mill(office_db, Settings(data_dir=tmp_path, database_url=office_url, files_spare_mb=0))
