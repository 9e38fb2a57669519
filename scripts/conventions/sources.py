"""Which files belong to the project."""

import subprocess
from pathlib import Path

ASK_GIT = ("git", "ls-files", "-z", "--cached", "--others", "--exclude-standard")


def tracked(root: Path) -> list[str]:
    """Return the sorted paths that git tracks or would add, without deleted files."""
    listed = subprocess.run(ASK_GIT, cwd=root, check=True, capture_output=True, timeout=30)
    paths = listed.stdout.decode().split("\0")
    return sorted(path for path in set(paths) if path and (root / path).is_file())
