"""Health warns when the autoplay policy is left with the PC's earlier address."""

import json
from ipaddress import ip_address

import pytest

from hub import addresses
from hub.settings import load
from office.administration.admin.health import autoplay
from office.administration.admin.health.checks import check_ports
from office.administration.admin.health.installation import Installation

LOCAL, OLD, NEW = (f"https://{host}:8000" for host in ("localhost", "10.0.0.2", "10.0.0.9"))


def warnings(folder, monkeypatch, policy, *current):
    monkeypatch.setattr(autoplay, "POLICY", folder / "policy.json")
    autoplay.POLICY.write_text(json.dumps({"AutoplayAllowlist": policy} if policy else {}))
    monkeypatch.setattr(addresses, "_addresses", lambda **_: [("", ip_address(a)) for a in current])
    monkeypatch.setattr(addresses, "lan_addresses", lambda **_: current)
    installation = Installation(load(folder, {}), 0, "en", running=True)
    return [finding for finding in check_ports(installation) if finding.is_bad]


def test_a_changed_address_is_named_with_the_command_that_cures_it(tmp_path, monkeypatch):
    [finding] = warnings(tmp_path, monkeypatch, [LOCAL, OLD], "10.0.0.9")
    assert f"from {OLD} to {NEW}" in finding.message("en")
    assert finding.command == f"sudo /opt/nghitruong/deploy/autoplay {LOCAL} {NEW}"
    assert not warnings(tmp_path, monkeypatch, finding.command.split()[2:], "10.0.0.9")


@pytest.mark.parametrize(
    ("policy", "current"),
    [
        pytest.param([], ["10.0.0.9"], id="removed"),
        pytest.param([LOCAL], ["10.0.0.9"], id="by name only"),
        pytest.param([OLD, NEW], ["10.0.0.9"], id="a standby's too"),
        pytest.param([LOCAL, OLD], [], id="unplugged"),
    ],
)
def test_other_policies_are_left_alone(tmp_path, monkeypatch, policy, current):
    assert not warnings(tmp_path, monkeypatch, policy, *current)
