"""What tools that are not ours say of a signed file."""

import subprocess
import sys

from tests.office.text.official.papers import preflight
from tests.support.machine import require
from tests.support.pace import PATIENCE


def others_accept(file, authority, signatures):
    require("pdfsig")
    trust = ["--trust", authority.roots / "root.cer", "--trust-replace", "--no-revocation-check"]
    hanko = [sys.executable, "-m", "pyhanko", "sign", "validate", *trust, file]
    options = {"capture_output": True, "text": True, "timeout": PATIENCE}
    assert (
        subprocess.run(hanko, check=True, **options).stdout.count(":INTACT:TRUSTED,") == signatures
    )
    poppler = subprocess.run(["pdfsig", "-nocert", file], check=False, **options)
    assert poppler.stdout.count("Signature is Valid") == signatures
    assert preflight(file) == ""
