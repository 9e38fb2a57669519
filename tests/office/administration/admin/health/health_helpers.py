"""What `test_health.py` shares with other tests."""

import pytest
from msgspec import structs

from hub.auth.key_history import register_key
from office.administration.admin.health.runner import check_site
from office.kit.database.engine import open_office
from office.sessions.documents.pipeline import parts
from tests.office.backoffice import BackOffice


@pytest.fixture
def house(tmp_path, bundled, monkeypatch):
    monkeypatch.setattr(parts, "missing_parts", list)
    made = BackOffice(tmp_path, open_office(tmp_path))
    configure(made, media="off")
    register_key(made.doors, made.now)
    yield made
    made.close()


def configure(house, **values):
    for name, value in values.items():
        structs.force_setattr(house.site.auth.settings, name, value)


def result(house, name):
    (finding,) = check_site(house.site, "en", [name])[name]
    assert finding.message("vi")
    assert bool(finding.cure("vi")) == finding.is_bad
    return f"{finding.status} {finding.code}"
