"""A collector that the office is set up for, not yet started."""

import pytest

from tests.office.administration.admin.audit.collector import Collector
from tests.support.machine import require


@pytest.fixture
def collector(backoffice, tmp_path, monkeypatch):
    require("rsyslogd")
    collector = Collector(tmp_path / "collector")
    monkeypatch.setenv("SSL_CERT_FILE", str(collector.certificate))
    backoffice.set(syslog_host="127.0.0.1", syslog_port=collector.port)
    yield collector
    collector.stop()
