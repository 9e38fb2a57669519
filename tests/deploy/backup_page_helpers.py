"""What `test_backup_page.py` shares with other tests."""

from tests.support.pcs import PC

DATA = "/var/lib/nghitruong"
COMMAND = "/opt/nghitruong/bin/nghitruong"
BEFORE = f"""
    id nghitruong 2>/dev/null || useradd --system --home-dir {DATA} nghitruong
    cp deploy/systemd/nghitruong.service /etc/systemd/system/
    systemctl daemon-reload
    cp -r deploy /opt/nghitruong/
"""


def serves(pc: PC) -> bool:
    """Say whether a PC's hub can record."""
    ready = "curl -sk -o /dev/null -w '%{http_code}' https://localhost:8000/readyz"
    return "200" in pc.run(ready).stdout
