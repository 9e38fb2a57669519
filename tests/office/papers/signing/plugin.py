"""The simulated plug-in with a token, and the requests that the page's script makes."""

import json
import subprocess

from office.kit.processes import apart
from office.papers.signing.plugin.simulator import SimulatedPlugin
from office.papers.signing.report import Report
from office.papers.signing.verification import check_pdf
from tests.hub.web.guests import forms_of
from tests.office.papers.signing.bureau import shown
from tests.support.machine import require
from tests.support.pace import PATIENCE


def plugin_of(authority, name: str) -> SimulatedPlugin:
    key = authority.key(name)
    return SimulatedPlugin(lambda: key)


class Attempt:
    """Begins to sign a whole file. `program` has no cookies."""

    def __init__(self, bureau, visitor, path: str) -> None:
        visitor.open(path)
        self.browser = visitor.browser
        self.program = bureau.house.guest().browser
        self.form = forms_of(visitor.page)[path] | {"way": "plugin_file"}
        self.step = self.browser.post(path, data=self.form | {"paper": shown(visitor)}).json()
        self.pdf = self.download().content

    def download(self):
        return self.program.get(self.step["download"])

    def signed(self, plugin: SimulatedPlugin) -> bytes:
        return plugin.sign_file(self.pdf, self.step.get("number", ""), self.step.get("date", ""))

    def upload(self, pdf: bytes) -> str:
        """Return why the file is refused, or ""."""
        response = self.program.post(self.step["upload"], files={"uploadfile": ("a.pdf", pdf)})
        reply = response.raise_for_status().json()
        assert reply.keys() == {"Status", "Message", "FileName", "FileServer"}
        assert reply["Status"] is (not reply["Message"])
        return reply["Message"]

    def finish(self, **written: str) -> str:
        answer = self.browser.post(self.step["to"], data=self.form | written).json()
        return answer.get("refused") or answer["state"]


def sign_digests(visitor, path: str, plugin: SimulatedPlugin) -> dict:
    visitor.open(path)
    form = forms_of(visitor.page)[path] | {"way": "plugin", "paper": shown(visitor)}
    chain = json.loads(plugin.answer("/GetCertInfo", "get_cert_info"))["CertInfo"]["Base64Data"]
    step = visitor.browser.post(path, data=form | {"chain": chain}).json()
    while "digest" in step:
        message = {"HashAlg": "SHA256", "HashValue": step["digest"], "Encode": "RSA"}
        signature = json.loads(plugin.answer("/SignMsg", json.dumps(message)))["Signature"]
        step = visitor.browser.post(step["to"], data=form | {"signature": signature}).json()
    return step


def assert_valid(bureau, paper: int, signatures: int, folder) -> None:
    require("pdfsig")
    # In a child, because Playwright's event loop runs in this thread.
    assert apart(Report, check_pdf, bureau.pdf(paper), bureau.settings).verdict == "valid"
    file = folder / f"{paper}.pdf"
    file.write_bytes(bureau.pdf(paper))
    command = ["pdfsig", "-nocert", file]
    said = subprocess.run(command, capture_output=True, text=True, timeout=PATIENCE, check=True)
    assert said.stdout.count("Signature Validation:") == signatures
    assert said.stdout.count("Signature is Valid") == signatures
    assert "Total document signed" in said.stdout
