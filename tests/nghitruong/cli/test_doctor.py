"""`nghitruong doctor`, with the hub running or stopped and the folder sound or broken."""

import json
import socket
from contextlib import closing

import pytest
from msgspec import structs

from db.engine import LIVE_FILE, OFFICE_FILE, write
from hub.auth.links import first_administrator
from hub.settings import load
from nghitruong.__main__ import main
from nghitruong.app.application import Application
from office.administration.admin.health.monitor import HealthMonitor
from office.kit.database.engine import open_office
from office.kit.stored_settings import store
from office.sessions.documents.pipeline import parts
from tests.hub.served import closed_port, plan
from tests.support.ports import free_port


@pytest.fixture
def doctor(monkeypatch, capsys):
    monkeypatch.setattr(parts, "missing_parts", list)
    monkeypatch.setenv("NGHITRUONG_HOST", "127.0.0.1")
    monkeypatch.setenv("NGHITRUONG_PORT", str(free_port()))
    monkeypatch.setenv("NGHITRUONG_FILES_SPARE_MB", "0")

    def run(data, *more, status="problem"):
        code = main(["doctor", "--json", "--data", str(data), *map(str, more)])
        result = json.loads(capsys.readouterr().out)
        problems = [check for check in result["checks"] if check["status"] == "problem"]
        assert (code, result["ok"]) == ((1, False) if problems else (0, True))
        assert all(check["message"] and check["cure"] for check in problems)
        return [check["code"] for check in result["checks"] if check["status"] == status]

    return run


def contents(folder):
    return {file: file.is_file() and file.read_bytes() for file in folder.rglob("*")}


def test_a_stopped_installation_is_checked_and_left_as_it_was(hub, doctor):
    hub.engine.dispose()
    before = contents(hub.data)
    assert doctor(hub.data) == []
    assert doctor(hub.data / "typo") == ["database_none"]
    assert contents(hub.data) == before


@pytest.mark.slow
def test_a_port_is_a_problem_only_if_another_program_has_it(hub, doctor, monkeypatch):
    monkeypatch.setenv("NGHITRUONG_PORT", str(hub.port))
    with socket.create_server(("127.0.0.1", hub.port)):
        assert doctor(hub.data) == ["port_hub"]
    hub.start()
    assert doctor(hub.data) == []


@pytest.mark.slow
@pytest.mark.parametrize("name", [LIVE_FILE, OFFICE_FILE])
def test_broken_settings_and_damage_are_both_reported(hub, doctor, name, capsys):
    office = open_office(hub.data)
    office.connect().close()
    office.dispose()
    hub.engine.dispose()
    with (hub.data / name).open("r+b") as file:
        file.seek(8192)
        file.write(b"x" * 40_000)
    assert doctor(hub.data) == ["database_damaged"]
    (hub.data / "settings.toml").write_text("prot = 1")
    support = hub.data / "support.json"
    assert doctor(hub.data, "--support", support) == ["settings_bad", "database_damaged"]
    assert "database_damaged" in support.read_text()
    assert main(["doctor", "--data", str(hub.data)]) == 1
    assert f"nghitruong restore --data {hub.data}" in capsys.readouterr().out


@pytest.mark.slow
def test_a_demonstration_needs_no_backup_sheet_or_certificate(hub, doctor):
    hub.prepare(structs.replace(plan(), demonstration=True))
    assert doctor(hub.data, status="unused").count("trial") == 6
    assert doctor(hub.data, status="warning") == []


@pytest.mark.slow
def test_on_postgres_it_repeats_what_a_running_hub_sees(tmp_path, postgres, doctor, monkeypatch):
    with closed_port() as port:
        monkeypatch.setenv("DATABASE_URL", f"postgresql://127.0.0.1:{port}/none")
        assert doctor(tmp_path) == ["database_away"]
    monkeypatch.setenv("DATABASE_URL", "nonsense=1")
    assert doctor(tmp_path) == ["settings_bad"]
    monkeypatch.setenv("DATABASE_URL", postgres.new_database("doctor"))
    with closing(Application(load(tmp_path))) as app:
        first_administrator(app.doors, "Quản trị", app.clock.now())
        assert "ports_free" in doctor(tmp_path, status="ok")
        app.record.enter()
        app.portal_blocked.set()
        monitor = HealthMonitor(app.site)
        monitor.poll()
        monitor.poll()
        assert doctor(tmp_path, "--support", tmp_path / "support.json") == ["port_portal"]
        app.portal_blocked.clear()
        monitor.poll()
        assert doctor(tmp_path) == doctor(tmp_path, status="skipped") == []


def test_the_stored_levels_measures_are_printed_and_leave_the_status_alone(hub, doctor, capsys):
    office = open_office(hub.data)
    with write(office) as connection:
        store.save(connection, load(hub.data), {"security_level": "2", "dormant_days": 90})
    office.dispose()
    assert doctor(hub.data) == []
    main(["doctor", "--json", "--data", str(hub.data)])
    result = json.loads(capsys.readouterr().out)
    measures = {measure["name"]: measure for measure in result["measures"]}
    assert result["security_level"] == "2"
    assert (measures["dormancy"]["verdict"], measures["idle"]["verdict"]) == ("not_met", "met")
    assert main(["doctor", "--data", str(hub.data)]) == 0
    printed = capsys.readouterr().out
    assert all(measure["description"] in printed for measure in measures.values())
