"""`deploy/autoplay` allows the hub's address alone, and keeps what others have set."""

import json
import os
from pathlib import Path
from typing import Any

import pytest

from tests.deploy.autoplay_helpers import autoplay

pytestmark = pytest.mark.slow

HUB, OTHER = "https://hoidong.example:8000", "https://other.example"
FIREFOX = "etc/firefox/policies/policies.json"


def read(file: Path) -> Any:
    assert file.stat().st_mode & 0o777 == 0o644
    return json.loads(file.read_text(encoding="utf-8"))


def put(file: Path, text: str) -> None:
    file.parent.mkdir(parents=True)
    file.write_text(text, encoding="utf-8")


def allowed(root: Path) -> Any:
    """Return the list, which all browsers must share."""
    found = read(root / FIREFOX)["policies"]["Permissions"]["Autoplay"]["Allow"]
    for browser in ("chromium", "opt/chrome", "opt/edge"):
        policy = read(root / "etc" / browser / "policies/managed/nghitruong.json")
        assert policy == ({"AutoplayAllowlist": found} if found else {})
    return found


def test_an_address_replaces_the_machines_own_and_upgrades_keep_the_choice(tmp_path: Path) -> None:
    autoplay(tmp_path)
    assert "https://localhost:8000" in allowed(tmp_path)
    autoplay(tmp_path, f"{HUB}/display", OTHER)
    autoplay(tmp_path)
    assert allowed(tmp_path) == [HUB, f"{OTHER}:443"]
    autoplay(tmp_path, "--remove")
    autoplay(tmp_path)
    assert allowed(tmp_path) == []


@pytest.mark.parametrize("file", [FIREFOX, "usr/share/firefox-esr/distribution/policies.json"])
def test_other_policies_of_firefox_stay(tmp_path: Path, file: str) -> None:
    theirs = {"DisableTelemetry": True, "Permissions": {"Autoplay": {"Allow": [OTHER]}}}
    put(tmp_path / file, json.dumps({"policies": theirs}))
    autoplay(tmp_path, HUB)
    assert read(tmp_path / FIREFOX)["policies"]["Permissions"]["Autoplay"]["Allow"] == [OTHER, HUB]
    autoplay(tmp_path, "--remove")
    assert read(tmp_path / FIREFOX) == {"policies": theirs}


def test_a_broken_policy_is_named_and_left_alone(tmp_path: Path) -> None:
    put(tmp_path / FIREFOX, "{")
    assert "policies.json is not JSON" in autoplay(tmp_path, HUB).stderr
    assert [one.read_text("utf-8") for one in tmp_path.rglob("*.json")] == ["{"]


def test_a_second_list_for_chromium_is_named(tmp_path: Path) -> None:
    put(tmp_path / "etc/chromium/policies/managed/office.json", '{"AutoplayAllowlist": []}')
    assert "office.json" in autoplay(tmp_path, HUB).stderr


@pytest.mark.parametrize("address", ["*", "https://*", "https://[*.]example", "hub:8000", ""])
def test_what_is_not_one_address_is_refused(tmp_path: Path, address: str) -> None:
    assert autoplay(tmp_path, address).returncode == 2
    assert list(tmp_path.iterdir()) == []


def test_the_machines_own_list_follows_its_address(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    hostname = tmp_path / "hostname"
    monkeypatch.setenv("PATH", f"{tmp_path}:{os.environ['PATH']}")
    for address, listed in (("10.0.0.2", "10.0.0.2"), ("", "10.0.0.2"), ("10.0.0.9", "10.0.0.9")):
        hostname.write_text(f"#!/bin/sh\necho {address}\n")
        hostname.chmod(0o755)
        autoplay(tmp_path)
        assert allowed(tmp_path)[3:] == [f"https://{listed}:8000"]
