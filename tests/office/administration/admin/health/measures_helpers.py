"""What `test_measures.py` shares with other tests."""

import pytest

from office.administration.admin.health.findings import ok
from office.administration.admin.health.measures import CHECKS_USED
from office.kit.database.engine import open_office
from tests.office.backoffice import BackOffice

SOUND = {name: [ok(f"{name}_ok")] for name in CHECKS_USED}


@pytest.fixture
def backoffice(tmp_path, bundled):
    """On SQLite only, because the checks open the databases that the settings name."""
    made = BackOffice(tmp_path, open_office(tmp_path))
    yield made
    made.close()
