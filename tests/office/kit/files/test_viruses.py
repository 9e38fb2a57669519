"""Every way on which a file comes in leads through the virus scan."""

import ast
import re
import socket
from io import BytesIO
from pathlib import Path

import pytest
from msgspec.structs import replace
from starlette.responses import PlainTextResponse

from hub.settings import Settings
from office.kit.files import viruses
from office.kit.files.store import PARTS
from office.kit.files.tables import attachments
from office.kit.jobs import Retry
from office.kit.registry import pages
from office.routes import build_routes
from tests.hub.web.guests import forms_of
from tests.office.kit.files.sending import NEW, PDF, add_guest, upload
from tests.support.scanner import MARK, VIRUS, imitation, use_scanner

ROOT = Path(__file__).parents[4]
SOURCES = ("hub", "office", "portal", "nghitruong", "chair_console", "delegate_ui", "room_display")
UNSCANNED_READ = re.compile(
    r"request\.(form|json)\(\)$|\.form\(.*max_files=(?!0\b)|\.(stream|body)\(\)$"
    r"|^(post_endpoint\(.*file=|open_upload\(.*scan=)"
)
# The modules that read a request's body or an upload themselves, and where their files are scanned.
READERS = {
    "hub/web/requests.py": "only `office/routes.py` lets it take files",
    "office/routes.py": "`_scan_first`",
    "office/kit/files/tus.py": "`open_upload`",
    "office/sessions/documents/intake/jobs.py": "the rendition's job, and `import_file` for an act",
    "office/papers/signing/plugin/whole_file.py": "`_accept`",
    "portal/kit/handlers.py": "`_respond`",
    "nghitruong/province/page.py": "`actions._read_entries`",
    "nghitruong/province/control.py": "the same",
    "nghitruong/province/gateway.py": "the receiving council's `exchange.packages`",
    "nghitruong/province/account_pages.py": "it keeps no file",
}


def test_no_new_code_takes_files_past_the_scan():
    """Use `Page(file=True)` or `open_upload`. Otherwise call `viruses`, and add a line above."""
    found = set()
    for file in (file for source in SOURCES for file in (ROOT / source).rglob("*.py")):
        code = file.read_text(encoding="utf-8")
        if re.search(r"\.(form|stream|body|json)\(|post_endpoint\(|open_upload\(", code):
            calls = (node for node in ast.walk(ast.parse(code)) if isinstance(node, ast.Call))
            if any(UNSCANNED_READ.search(ast.unparse(call)) for call in calls):
                found.add(str(file.relative_to(ROOT)))
    assert found == set(READERS)


@pytest.fixture
def send_to(backoffice):
    """Return a function that posts a file to a page's route, at an address that a clerk reaches."""
    token = forms_of(backoffice.clerk.open(NEW).text)[NEW]["token"]

    def send(page, content):
        moved = replace(page, path="/office/import", post=lambda _: PlainTextResponse("taken"))
        backoffice.app.router.routes[:0] = build_routes([moved])
        sent = [("file", ("sạch.pdf", PDF)), ("file", ("<b>.pdf", content))]
        return backoffice.clerk.browser.post(moved.path, data={"token": token}, files=sent)

    return send


@pytest.mark.slow
def test_every_form_with_files_is_scanned(backoffice, send_to):
    forms = [page for page in pages() if page.file and page.post]
    assert len(forms) > 40
    with imitation() as address:
        use_scanner(backoffice, address)
        for page in forms:
            assert send_to(page, PDF).text == "taken", page.path
            refused = send_to(page, PDF + MARK)
            assert (refused.status_code, VIRUS in refused.text) == (400, True), page.path
            assert ("json" in refused.headers["content-type"]) == bool(page.refusing), page.path
    taken = [page.path for page in forms if "ClamAV" not in send_to(page, PDF).text]
    assert taken == ["/office/feedback/counter", "/office/feedback/counter/lines"]


def test_an_infected_attachment_is_refused_and_deleted(backoffice, scanner):
    use_scanner(backoffice, scanner)
    add_guest(backoffice.clerk)
    upload(backoffice.clerk, PDF + MARK)
    backoffice.work()
    assert VIRUS in backoffice.clerk.open("/office/jobs").text
    assert list((backoffice.doors.settings.files_dir / PARTS).iterdir()) == []
    upload(backoffice.clerk, name="sạch.pdf")
    backoffice.work()
    assert backoffice.rows(attachments, "name") == [("sạch.pdf",)]
    assert viruses.scanner_works(backoffice.doors.settings)


def test_an_attachment_waits_for_the_scanner(backoffice, tmp_path):
    use_scanner(backoffice, str(tmp_path / "none"))
    add_guest(backoffice.clerk)
    upload(backoffice.clerk)
    backoffice.work()
    assert backoffice.rows(attachments, "name") == []
    assert not viruses.scanner_works(backoffice.doors.settings)
    with imitation() as address:
        use_scanner(backoffice, address)
        backoffice.later(3600)
        backoffice.work()
    assert backoffice.rows(attachments, "name") == [("Giấy mời.pdf",)]


def test_a_scanner_that_hangs_is_waited_for_once(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(viruses, "_paused_until", {})
    with socket.socket(socket.AF_UNIX) as hanging:
        hanging.bind("s")
        hanging.listen()
        for _ in range(3):
            with pytest.raises(Retry):
                viruses.scan(Settings(clamd_socket="s"), BytesIO(PDF), 0.01)
        hanging.setblocking(False)
        hanging.accept()[0].close()
        with pytest.raises(BlockingIOError):
            hanging.accept()
