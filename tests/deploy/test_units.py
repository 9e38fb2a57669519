"""The files for systemd and nginx are understood by them, and tell an edge nothing secret."""

import re
import shutil
import subprocess
from pathlib import Path

import pytest

from hub.systemd import STOPPED
from nghitruong.__main__ import parser
from tests.deploy.guides import DOCS
from tests.deploy.units_helpers import complaints
from tests.support.machine import needs

pytestmark = pytest.mark.slow

DEPLOY = Path(__file__).parents[2] / "deploy"
UNITS = sorted((DEPLOY / "systemd").iterdir())
EDGE = DEPLOY / "systemd" / "nghitruong-edge@.service"


@needs("systemd-analyze")
@pytest.mark.parametrize("unit", UNITS, ids=lambda unit: unit.name)
def test_systemd_understands_every_unit(tmp_path: Path, unit: Path) -> None:
    for one in UNITS:  # a timer wants its service beside it
        shutil.copy(one, tmp_path / one.name.replace("@.", "@8101."))
    assert complaints(tmp_path / unit.name.replace("@.", "@8101.")) == []


@needs("systemd-analyze")
@pytest.mark.parametrize("unit", sorted(DEPLOY.glob("*/*.service")), ids=lambda unit: unit.name)
def test_every_service_stays_confined(tmp_path: Path, unit: Path) -> None:
    converting = dict.fromkeys(("nghitruong", "nghitruong@", "nghitruong-province"), 33)
    tenths = (converting | {"nghitruong-disk@": 49}).get(unit.stem, 20)
    copy = shutil.copy(unit, tmp_path / unit.name.replace("@.", "@1."))
    command = ["systemd-analyze", "security", "--offline=true", f"--threshold={tenths}", str(copy)]
    told = subprocess.run(command, capture_output=True, text=True, timeout=20, check=False)
    assert told.returncode == 0, told.stdout


@pytest.mark.parametrize("unit", UNITS, ids=lambda unit: unit.name)
def test_no_unit_is_started_again_while_somebody_has_to_act(unit: Path) -> None:
    text = unit.read_text(encoding="utf-8")
    assert ("\nRestart=" in text) is (f"\nRestartPreventExitStatus={STOPPED}\n" in text)


def test_an_edge_is_started_as_one_and_told_no_secret_of_the_hubs() -> None:
    text = EDGE.read_text(encoding="utf-8")
    (command,) = re.findall(r"^ExecStart=\S+/nghitruong (.+)$", text, re.MULTILINE)
    asked = parser().parse_args(command.replace("%i", "8201").split())
    assert (asked.command, asked.read_only, asked.port) == ("serve", True, 8201)
    assert "cluster.env" not in text
    assert "DATABASE_URL" not in text


@needs("nginx", "openssl", "root")
def test_nginx_understands_the_balancers(tmp_path: Path) -> None:
    pair = tmp_path / "hoidong"
    subprocess.run(
        ["openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-subj", "/CN=x", "-days", "1",
         "-keyout", f"{pair}.key", "-out", f"{pair}.pem"],
        check=True, capture_output=True, timeout=20,
    )  # fmt: skip
    written = [
        (DEPLOY / "nginx" / name).read_text(encoding="utf-8").replace("/etc/ssl/hoidong", str(pair))
        for name in ("nghitruong.conf", "nghitruong-edges.conf")
    ]
    whole = tmp_path / "nginx.conf"
    text = "\n".join(written)
    whole.write_text(f"pid {tmp_path}/pid; error_log stderr; events {{}} http {{ {text} }}")
    told = subprocess.run(
        ["nginx", "-t", "-c", str(whole), "-p", str(tmp_path)],
        capture_output=True, text=True, timeout=20, check=False,
    )  # fmt: skip
    assert told.returncode == 0, told.stderr


@pytest.mark.parametrize("guide", ["cluster.md", "standby.md"])
def test_hubs_and_media_processes_may_all_write_the_one_folder_of_recordings(guide: str) -> None:
    [folder] = re.findall(r"RECORDINGS_AT=/var/lib/(\S+)", (DOCS / guide).read_text("utf-8"))
    for unit in ("nghitruong@", "nghitruong-media", "nghitruong-media@"):
        text = (DOCS.parents[1] / f"deploy/systemd/{unit}.service").read_text("utf-8")
        assert folder in re.findall(r"^StateDirectory=(.*)", text, re.MULTILINE)[0].split()
