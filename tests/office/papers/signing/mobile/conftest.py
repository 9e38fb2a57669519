"""An authority whose chair has an RSA key, and both services."""

import pytest

from hub.auth.service import DAY
from nghitruong.demo.phone_service import serving
from office.papers.signing.mobile import jobs
from tests.office.papers.signing.authority import Authority
from tests.office.papers.signing.mobile.phone import FaultyService, Phone, settings_for


@pytest.fixture(scope="session")
def rsa_authority(tmp_path_factory, bundled):
    with Authority(tmp_path_factory.mktemp("authority"), rsa_keys=("chair",)).serving() as made:
        yield made


@pytest.fixture
def authority(rsa_authority):
    yield rsa_authority
    rsa_authority.down = ""


@pytest.fixture
def service(authority):
    service = FaultyService(authority)
    with serving(service) as origin:
        service.settings = settings_for(origin)
        yield service


@pytest.fixture
def name():
    return "smartca"


@pytest.fixture
def phone(bureau, service, name, monkeypatch):
    for interval in ("POLL_INTERVAL", "RETRY_INTERVAL"):  # only `tick` makes the job due
        monkeypatch.setattr(jobs, interval, DAY)
    bureau.set(**service.settings)
    return Phone(bureau, service, name)
