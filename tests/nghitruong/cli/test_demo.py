"""`nghitruong demo` serves a half-finished session that goes on where it was."""

import json
from pathlib import Path
from urllib.request import urlopen

import pytest

from tests.hub.served import Hub
from tests.nghitruong.cli.demo_helpers import demo
from tests.nghitruong.cli.running import children_of, gone, running, status_of
from tests.nghitruong.cli.typed import asked, done, stopped, typed
from tests.support.ports import free_port

pytestmark = [pytest.mark.slow, pytest.mark.timeout(120), pytest.mark.no_cover]

ROLES = [
    "administrator",
    "chair",
    "secretary",
    "clerk",
    "technician",
    "delegate",
    "delegate",
    "delegate",
    "remote",
    "home",
    "operator",
    "observer",
    "official",
    "committee",
    "commune",
    "counter",
    "chair_tablet",
]


def test_one_line_tells_a_script_every_way_in_and_each_is_open(tmp_path: Path) -> None:
    data = tmp_path / "data"
    with running(*demo(data, "--json")) as served:
        ways = served.told()
        assert set(ways) == {"url", "people", "displays", "portal", "reporter"}
        assert ways["reporter"].startswith(ways["portal"] + "/feedback/")
        assert ways["url"].startswith("http://localhost:")
        assert [person["role"] for person in ways["people"]] == ROLES
        assert all(set(person) == {"name", "role", "sign_in"} for person in ways["people"])
        [display] = ways["displays"]
        assert set(display) == {"name", "url"}
        links = [person["sign_in"] for person in ways["people"]]
        for url in (ways["url"], *links, display["url"], ways["url"] + "/healthz"):
            assert url.startswith(ways["url"])
            assert status_of(url) == 200
        children = children_of(served.process.pid)
        commands = [Path(f"/proc/{child}/cmdline").read_bytes() for child in children]
        # The worker may have started by now: it makes the demonstration's documents.
        [simulation] = [one for one in commands if b"--watched" not in one]
        assert b"nghitruong.demo.simulation" in simulation
        served.process.kill()
        assert gone(children), "a killed demonstration leaves no simulation behind"


@pytest.mark.long
def test_a_second_start_goes_on_where_the_first_was(tmp_path: Path) -> None:
    data = tmp_path / "data"
    with running(*demo(data, "--json")) as served:
        first = served.told()
        assert served.stop()[0] == 0
    before, *_ = json.loads(done(asked("verify", "--data", data, "--json")))["sessions"]
    with running(*demo(data, "--json")) as served:
        second = served.told()
        old = first["people"][0]["sign_in"].replace(first["url"], second["url"])
        assert status_of(old) == 200
        assert served.stop()[0] == 0
    witness = ["--head", before["head"]]
    after, *_ = json.loads(done(asked("verify", "--data", data, "--json", *witness)))["sessions"]
    assert after["events"] >= before["events"] > 700
    assert [one["name"] for one in first["people"]] == [one["name"] for one in second["people"]]


def test_people_are_told_with_links_and_pictures_of_them(tmp_path: Path) -> None:
    with running(*demo(tmp_path / "data", "--links")) as served:
        lines = [served.line()]
        while not lines[-1].startswith("Serving at "):
            assert lines[-1]
            lines.append(served.line())
        said = "".join(lines)
        assert said.count("/in/") == len(ROLES) + 1
        assert "█" in said
        children = children_of(served.process.pid)
        assert children
        assert served.stop() == (0, "")
        assert gone(children)


def test_it_prints_one_address_that_only_this_machine_reaches(tmp_path: Path) -> None:
    with running(*(words := demo(tmp_path / "data"))) as served:
        port, said = int(words[-1]), "".join(served.line() for _ in range(6))
        [address] = [word for word in said.split() if "://" in word]
        assert address == f"http://localhost:{port}/demo"
        with urlopen(address, timeout=60) as page:
            assert b"--host 0.0.0.0" in page.read()  # in place of QR codes
        with open("/proc/net/tcp", encoding="ascii") as table:
            listening = [line.split()[1] for line in table if line.split()[3] == "0A"]
        assert [one for one in listening if one.endswith(f":{port:04X}")] == [
            f"0100007F:{port:04X}"
        ]
        served.process.terminate()
        assert (served.line(), served.process.stderr.read()) == ("", "")
        assert "the hub is open" in (tmp_path / "data/demo.log").read_text()


@pytest.mark.long
def test_a_folder_that_is_served_is_refused_to_another(tmp_path: Path) -> None:
    data = tmp_path / "data"
    with running(*demo(data, "--json")) as served:
        served.told()
        for name in ("demo", "serve"):
            answer = typed(name, "--data", data, "--port", str(free_port()))
            assert "Another process serves the folder" in stopped(answer)


def test_a_real_session_is_no_demonstration(tmp_path: Path) -> None:
    hub = Hub(tmp_path / "data")
    hub.prepare()
    hub.close()
    assert "holds no demonstration" in stopped(typed(*demo(hub.data)))
