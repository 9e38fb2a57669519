"""The real pip-audit and npm, against a database of the test's own."""

import json
import os
import subprocess
import sys
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from threading import Thread

import pytest

from scripts.components import ROOT, pins, read_lock
from tests.support.ports import free_port

pytestmark = [pytest.mark.slow, pytest.mark.timeout(120)]
OSV_FLAW = {
    "id": "TEST-1",
    "summary": "Made up",
    "affected": [
        {
            "package": {"name": "segno", "ecosystem": "PyPI"},
            "ranges": [{"type": "ECOSYSTEM", "events": [{"introduced": "0"}, {"fixed": "99"}]}],
        }
    ],
}
NPM_FLAW = {"id": 1, "url": "TEST-2", "title": "Made up", "severity": "high"}


class Database(BaseHTTPRequestHandler):
    def do_POST(self):
        body = self.rfile.read(int(self.headers["content-length"]))
        if self.path == "/osv":
            query = json.loads(body)
            self.server.asked.add((query["package"]["name"], query["version"]))
            found = {"vulns": [OSV_FLAW]} if query["package"]["name"] == "segno" else {}
        else:
            found = {"uqr": [NPM_FLAW | {"vulnerable_versions": "<99"}]}
        self.reply(found if self.server.has_flaws else {})

    def do_GET(self):
        self.reply({"name": "uqr", "versions": {}})

    def reply(self, value):
        self.send_response(200)
        self.end_headers()
        self.wfile.write(json.dumps(value).encode())

    def log_message(self, *_):
        pass


@pytest.fixture
def database():
    with ThreadingHTTPServer(("127.0.0.1", 0), Database) as server:
        server.asked, server.has_flaws = set(), False
        Thread(target=server.serve_forever, args=[0.01]).start()
        yield server
        server.shutdown()


def audit(port, home):
    """Both tools get the stand-in's address, and none of this machine's settings."""
    url = f"http://127.0.0.1:{port}"
    own = {"PATH": os.environ["PATH"], "HOME": str(home), "npm_config_registry": url}
    own |= {"npm_config_fetch_retries": "0", "npm_config_offline": "true"}
    command = [sys.executable, "-m", "scripts.audit", f"--osv-url={url}/osv"]
    done = subprocess.run(command, cwd=ROOT, env=own, capture_output=True, text=True, timeout=200)
    return done.returncode, done.stdout + done.stderr


def test_every_locked_version_is_asked_for(database, tmp_path):
    said = "Python: no known vulnerability.\nnpm: no known vulnerability.\n"
    assert audit(database.server_port, tmp_path) == (0, said)
    assert database.asked >= {*pins(read_lock("dev.txt")), *pins(read_lock("uv.txt"))}


def test_known_vulnerabilities_are_named(database, tmp_path):
    database.has_flaws = True
    status, said = audit(database.server_port, tmp_path)
    assert status == 1, said
    assert "TEST-1, fixed in 99" in said
    assert "npm: uqr <99: Made up (high) TEST-2" in said


def test_without_a_database_nothing_counts_as_checked(tmp_path):
    status, said = audit(free_port(), tmp_path)
    assert status == 2
    assert "Python: NOT CHECKED" in said
    assert "npm: NOT CHECKED" in said
    assert "no known" not in said
