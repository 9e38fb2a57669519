"""Identities and attempts are live tables, which `backoffice` otherwise keeps in SQLite."""

import pytest

from db.engine import live_engine
from tests.office.backoffice import BackOffice
from tests.office.council.sso.helpers import (
    hub,
    provider,
    test_link_sign_in_with_the_code_and_unlink,
)
from tests.support.servers import ON_POSTGRES

__all__ = ["hub", "provider", "test_link_sign_in_with_the_code_and_unlink"]
pytestmark = [pytest.mark.long, pytest.mark.parametrize("office_url", [ON_POSTGRES], indirect=True)]


@pytest.fixture
def backoffice(tmp_path, office_db, office_url, bundled, monkeypatch):
    monkeypatch.setattr("tests.hub.auth.hall.live_engine", lambda at: live_engine(at, office_url))
    made = BackOffice(tmp_path, office_db)
    yield made
    made.close()
