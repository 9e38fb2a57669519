"""What `test_offline.py` shares with other tests."""

from pathlib import Path


def readable_in(profile: Path, *texts: str) -> list[Path]:
    """Return the files of a browser's stores in which one of the texts stands in the clear."""
    sought = [text.encode(code) for text in texts for code in ("utf-8", "utf-16-le")]
    files = [file for file in profile.rglob("*") if file.is_file() and "Session" not in str(file)]
    assert any("IndexedDB" in str(file) for file in files)
    return [file for file in files if any(text in file.read_bytes() for text in sought)]
