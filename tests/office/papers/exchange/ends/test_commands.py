"""The exchange from the shell."""

import json
import subprocess
import sys

import pytest

from hub.settings import FILE as SETTINGS
from nghitruong.__main__ import main
from tests.office.papers.exchange.edxml.samples import (
    DOCUMENT,
    FILE,
    PDF,
    XML,
)


@pytest.fixture
def typed(tmp_path, monkeypatch, capsys):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("NGHITRUONG_LANGUAGE", "en")

    def run(*words, status=0):
        assert main(["exchange", *map(str, words)]) == status
        return capsys.readouterr()[bool(status)]

    return run


def test_a_package_is_read_without_a_data_folder(typed, tmp_path):
    found = json.loads(typed("read", FILE, "--json"))
    assert [found[key] for key in ("from", "to", "code", "subject", "issued", "attachments")] == [
        "000.01.00.H99",
        ["000.02.00.H99"],
        "12/NQ-HĐND",
        DOCUMENT.subject,
        "2026-12-08",
        ["12-NQ-HDND.pdf"],
    ]
    assert "Status code: 03" in typed("read", FILE.with_stem("status"))
    assert not list(tmp_path.iterdir())


def test_extracting_overwrites_nothing(typed, tmp_path):
    for _ in range(2):
        assert "Code: 12/NQ-HĐND" in typed("read", FILE, "--extract", "out")
    assert [one.read_bytes() for one in (tmp_path / "out").iterdir()] == [PDF, PDF]


def test_each_failure_names_its_cause(typed, tmp_path):
    assert "absent.xml" in typed("read", "absent.xml", status=2)
    (tmp_path / "junk").write_bytes(b"1212" + XML)
    assert "stray bytes" in typed("read", "junk", "--strict", status=2)
    assert "typo holds no data" in typed("check", "--data", "typo", status=2)
    (tmp_path / SETTINGS).touch()
    assert "not set up" in typed("check", "--data", tmp_path, status=2)
    assert "--state" in typed("faults", "--away", status=2)
    assert "getEdoc" in typed("faults", "--away", "--only", "getedoc", status=2)
    assert "cannot be written" in typed("simulate", "--state", "junk", status=2)
    assert "Port 99999" in typed("simulate", "--port", 99999, status=2)


def test_a_mistyped_identifier_is_named_and_leaves_no_tray(typed, tmp_path, monkeypatch):
    (tray := tmp_path / "share" / "H99.01").mkdir(parents=True)
    (tray / "one.xml").write_bytes(XML)
    monkeypatch.setenv("NGHITRUONG_EXCHANGE_FOLDER", str(tray.parent))
    monkeypatch.setenv("NGHITRUONG_EXCHANGE_ORGAN_ID", "H99.O1")
    assert "H99.O1 is not among the listed bodies (1)" in typed("check")
    monkeypatch.setenv("NGHITRUONG_EXCHANGE_ORGAN_ID", "H99.01")
    assert "works. Packages waiting: 1. Bodies listed: 1" in typed("check")
    assert sorted(tray.parent.rglob("*")) == [tray, tray / "one.xml"]


@pytest.mark.slow
def test_a_running_simulator_goes_away_and_comes_back(typed, monkeypatch):
    command = [sys.executable, "-m", "nghitruong", "exchange", "simulate", "--port", "0", "--json"]
    with subprocess.Popen(command, stdout=subprocess.PIPE) as child:
        try:
            monkeypatch.setenv(
                "NGHITRUONG_EXCHANGE_URL", json.loads(child.stdout.readline())["url"]
            )
            monkeypatch.setenv("NGHITRUONG_EXCHANGE_ORGAN_ID", "H1")
            typed("faults", "--away")
            assert "503" in typed("check", status=2)
            typed("faults")
            assert "Packages waiting: 0" in typed("check")
        finally:
            child.terminate()
