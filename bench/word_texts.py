"""Gets the text of Word files from LibreOffice, many to a call, and keeps it for the next run."""

import hashlib
import shutil
import subprocess
import sys
from itertools import batched
from pathlib import Path
from tempfile import TemporaryDirectory

from bench.rounds import Unable

FILES_A_CALL, SECONDS_A_CALL = 100, 600


def libreoffice_texts(files: list[bytes], cache: Path) -> list[str | None]:
    """Return each file's text with its list numbers, or None if LibreOffice can't open it."""
    cache.mkdir(exist_ok=True)
    names = [hashlib.sha256(file).hexdigest()[:16] for file in files]
    known = {path.stem for path in cache.iterdir()}
    new = (pair for pair in dict(zip(names, files, strict=True)).items() if pair[0] not in known)
    for batch in batched(new, FILES_A_CALL, strict=False):
        _convert(dict(batch), cache)
    texts = (cache / f"{name}.txt" for name in names)
    return [text.read_text("utf-8-sig", "replace") if text.exists() else None for text in texts]


def _convert(files: dict[str, bytes], cache: Path) -> None:
    if not shutil.which("soffice"):
        raise Unable("LibreOffice is missing: sudo apt-get install libreoffice-writer")
    print(f"Converting {len(files)} files", file=sys.stderr)
    with TemporaryDirectory(prefix="bench-word-") as folder:
        paths = [Path(folder, f"{name}.docx") for name in files]
        for path in paths:
            path.write_bytes(files[path.stem])
        command = ["soffice", f"-env:UserInstallation={Path(folder, 'profile').as_uri()}"]
        command += ["--headless", "--infilter=MS Word 2007 XML"]
        command += ["--convert-to", "txt:Text (encoded):UTF8", "--outdir", str(cache)]
        command += map(str, paths)
        subprocess.run(command, capture_output=True, check=True, timeout=SECONDS_A_CALL)
    for name in files:
        if not (cache / f"{name}.txt").exists():
            (cache / f"{name}.unopened").touch()
