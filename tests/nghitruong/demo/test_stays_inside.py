"""No process of the demonstration tries to reach another machine, or asks for its name."""

import sys

import pytest

from tests.support.machine import needs
from tests.support.pace import PATIENCE
from tests.support.real_models import install_real_model
from tests.support.sealed import OWN_ADDRESS, STAND_IN, run_sealed

pytestmark = [pytest.mark.no_cover, needs("tracing")]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("script", "attempts"),
    [
        (f"curl -s {OWN_ADDRESS}:9; curl -s localhost:9", set()),
        (f"env -i curl -s {STAND_IN}:443", {(STAND_IN, 443)}),
        (f"bash -c 'echo >/dev/udp/{STAND_IN}/123'", {(STAND_IN, 123)}),
        ("getent hosts stand-in.test", {(STAND_IN, 53)}),
    ],
    ids=["inside", "tcp", "udp", "dns"],
)
def test_a_failed_attempt_of_a_native_child_is_seen(tmp_path, script, attempts):
    assert run_sealed(tmp_path, ["sh", "-c", f"{script}; true"], PATIENCE) == attempts


@pytest.mark.parametrize(
    "models",
    [
        pytest.param([], id="plain", marks=pytest.mark.slow),
        pytest.param(["speech", "similarity"], id="models", marks=pytest.mark.exhaustive),
    ],
)
@pytest.mark.timeout(900)
def test_the_demonstration_stays_inside(tmp_path, bundled, models):
    for purpose in models:
        install_real_model(tmp_path / "data", purpose)
    command = [sys.executable, "-m", "tests.nghitruong.demo.tour", str(tmp_path / "data")]
    assert run_sealed(tmp_path, command, 900) == set()
