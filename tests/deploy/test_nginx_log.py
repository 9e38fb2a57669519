"""Real nginx logs neither a secret link nor its sender while nothing answers behind it."""

import re
import subprocess
from pathlib import Path

import httpx
import pytest

from nghitruong.province import settings
from nghitruong.province.nginx import site_config
from tests.deploy.guides import shown
from tests.hub.served import closed_port
from tests.portal.helpers import is_free
from tests.support.browsing import ROOT
from tests.support.machine import needs
from tests.support.pace import PATIENCE
from tests.support.ports import free_port
from tests.support.servers import wait_until

pytestmark = [pytest.mark.slow, needs("nginx")]

SECRET = "unused-secret-link"
# With the host that each serves.
SITES = {
    "nghitruong.conf": "hoidong.example",
    "nghitruong-edges.conf": "truc-tiep.hoidong.example",
    "nghitruong-portal.conf": "phananh.example",
    "https.md": "hoidong.example",
    "https.vi.md": "hoidong.example",
    "province": "hop-tan-phu.hdnd.example",
}


def read_site(name: str, folder: Path) -> str:
    if name == "province":  # whose sockets are gone while its server is stopped
        values = {"name": "tỉnh Hương Giang", "domain": "hdnd.example", "organ_id": "H99.01"}
        return site_config(settings.parse(folder, values | {"sockets_at": "/nonexistent"}))
    if name.endswith(".md"):
        return shown(name)["/etc/nginx/conf.d/nghitruong.conf"]
    text = (ROOT / "deploy/nginx" / name).read_text("utf-8")
    return read_site("nghitruong.conf", folder) + text if "edges" in name else text


def log_of_failed_request(site: str, host: str, folder: Path) -> str:
    port = free_port()
    site = re.sub(r"(listen \[|ssl_).*", "", site).replace("443 ssl", f"127.0.0.1:{port}")
    kinds = ("client_body", "proxy", "fastcgi", "uwsgi", "scgi")
    own = "access_log off;" + "".join(f"{kind}_temp_path {kind};" for kind in kinds)
    with closed_port() as nobody:
        site = re.sub(r"127\.0\.0\.1:8\d{3}\b", f"127.0.0.1:{nobody}", site)
        main = "daemon off; pid pid; error_log error.log; events {}"
        (folder / "nginx.conf").write_text(f"{main} http {{{own}\n{site}}}", "utf-8")
        command = ["nginx", "-e", "error.log", "-p", str(folder), "-c", "nginx.conf"]
        with (
            (folder / "error.log").open("ab") as log,
            subprocess.Popen(command, stderr=log) as nginx,
        ):
            try:
                wait_until(lambda: not is_free(port), PATIENCE)
                url = f"http://127.0.0.1:{port}/static/{SECRET}"
                assert httpx.get(url, headers={"host": host}, timeout=PATIENCE).status_code == 502
            finally:
                nginx.terminate()
    return (folder / "error.log").read_text("utf-8")


@pytest.mark.parametrize(("name", "host"), SITES.items())
def test_a_failed_request_is_not_logged(name: str, host: str, tmp_path: Path) -> None:
    site = read_site(name, tmp_path)
    log = log_of_failed_request(site, host, tmp_path)
    assert (SECRET in log, "client:" in log) == (False, False), log
    assert SECRET in log_of_failed_request(re.sub("error_log .*", "", site), host, tmp_path)
