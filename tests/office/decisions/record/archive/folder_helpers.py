"""What `test_folder.py` shares with other tests."""

import json
from pathlib import Path
from zipfile import ZipFile, is_zipfile

from tests.office.secretariat import read_pdf


def facts_of(archive: Path) -> dict:
    return json.loads((archive / "metadata.json").read_bytes())


def all_words(archive: Path) -> str:
    """Return everything that can be read in a folder: names, texts, and what is packed."""
    found = []
    for file in (one for one in archive.rglob("*") if one.is_file()):
        found += [file.name.encode(), file.read_bytes()]
        if is_zipfile(file):
            with ZipFile(file) as packed:
                found += map(packed.read, packed.namelist())
        elif file.suffix == ".pdf" and file.parent.name != "documents":
            found.append(read_pdf(file.read_bytes()).encode())
    return b"\n".join(found).decode(errors="replace")
