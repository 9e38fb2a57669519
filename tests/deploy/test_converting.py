"""The jail of the conversion starts under what the hubs' units forbid."""

import json

import pytest

from tests.deploy.backup_page_helpers import COMMAND, DATA
from tests.office.sessions.documents.pipeline.samples import PROSE, docx_of
from tests.support.pcs import some_pcs

pytestmark = [pytest.mark.long, pytest.mark.timeout(400)]

# Each unit as it is shipped, but with one import in the place of the hub.
# The read-only root shows that systemd does confine it here.
ONCE = """
    id nghitruong 2>/dev/null || useradd --system --home-dir {data} nghitruong
    cp deploy/systemd/nghitruong*.service /etc/systemd/system/
    mkdir -p /etc/nghitruong /etc/systemd/system/{unit}.service.d
    touch /etc/nghitruong/cluster.env
    printf '%s\\n' [Service] Type=oneshot Restart=no StandardOutput=file:/srv/{unit} \\
        StandardError=journal 'ExecStartPre=sh -c "findmnt --options ro / >&2"' ExecStart= \\
        'ExecStart={command} documents import /srv/a.docx --json --data {data}' \\
        >/etc/systemd/system/{unit}.service.d/once.conf
    systemctl daemon-reload
    systemctl start --job-mode=ignore-dependencies {unit} || journalctl -u {unit} >&2
    cat /srv/{unit}
"""


@pytest.mark.parametrize(
    ("unit", "data"), [("nghitruong", DATA), ("nghitruong@8101", f"{DATA}/8101")]
)
def test_a_docx_is_converted_in_a_hubs_unit(unit: str, data: str) -> None:
    with some_pcs("192.168.10.2") as (pc,):
        (pc.root / "srv/a.docx").write_bytes(docx_of(PROSE[0]))
        told = pc.run(ONCE.format(unit=unit, data=data, command=COMMAND), 300)
    assert told.stdout, told.stderr
    assert [one["outcome"] for one in json.loads(told.stdout)] == ["filed"], told.stdout
