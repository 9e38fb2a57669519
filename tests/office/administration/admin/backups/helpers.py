"""What `test_move.py` shares with other tests."""

import pytest

from office.kit.database.engine import open_office
from tests.office.backoffice import BackOffice


@pytest.fixture
def house(tmp_path, bundled):
    (tmp_path / "data").mkdir()
    made = BackOffice(tmp_path / "data", open_office(tmp_path / "data"))
    yield made
    made.close()
