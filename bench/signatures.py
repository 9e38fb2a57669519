"""Where the check of signed PDFs differs from poppler's `pdfsig`.

`python -m bench signatures FOLDER` needs a folder of signed PDFs. Neither program judges the
certificates or asks a server. `pdfsig` checks only the signed bytes, and never what follows them.
"""

import re
import shutil
import subprocess
import sys
from collections import Counter
from pathlib import Path

from bench.rounds import Unable
from hub.settings import Settings
from office.signing.verification import check_pdf

QUICK_FILES = 10
SECONDS = 60
# pdfsig lists empty fields and time stamps too, and verifies neither.
_NO_SIGNATURE = re.compile(r"Signature Type: unknown|form field is not signed")


def measure(folder: Path, *, quick: bool, source: Path | None = None) -> dict[str, object]:
    if source is None or not any(source.rglob("*.pdf")):
        raise Unable("Name a folder of signed PDFs; see docs/accuracy.md")
    if not shutil.which("pdfsig"):
        raise Unable("pdfsig is missing: sudo apt-get install poppler-utils")
    settings, counts = Settings(data_dir=folder), Counter[str]()
    files = list({path.read_bytes(): path for path in sorted(source.rglob("*.pdf"))}.items())
    for pdf, path in files[: QUICK_FILES if quick else None]:
        report, theirs = check_pdf(pdf, settings), _pdfsig_on(path)
        ours = "intact" if report.unchanged else report.verdict.value
        counts[f"{ours}, pdfsig {theirs}"] += 1
        if (ours, theirs) != ("intact", "valid"):
            since = " ".join(dict.fromkeys(entry.since for entry in report.signatures))
            print(f"{path.name}: {ours} ({since}), pdfsig {theirs}", file=sys.stderr)
    return {"files": counts.total(), "verdicts": dict(counts.most_common())}


def _pdfsig_on(path: Path) -> str:
    """Return "valid" if `pdfsig` accepts every signature, "none" without one, or "not valid"."""
    command = ["pdfsig", "-nocert", "-no-ocsp", str(path.resolve())]
    answer = subprocess.run(command, capture_output=True, check=False, timeout=SECONDS)
    entries = answer.stdout.decode(errors="replace").split("\nSignature #")[1:]
    signatures = [entry for entry in entries if not _NO_SIGNATURE.search(entry)]
    if not signatures:
        return "none"
    return "valid" if all("Signature is Valid" in entry for entry in signatures) else "not valid"
