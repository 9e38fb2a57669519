"""What `test_autoplay.py` shares with other tests."""

import os
import subprocess
from pathlib import Path

from tests.support.browsing import ROOT
from tests.support.pace import PATIENCE


def autoplay(root: Path, *words: str) -> subprocess.CompletedProcess[str]:
    """Run it on a machine whose files lie in this folder."""
    command, env = [str(ROOT / "deploy/autoplay"), *words], os.environ | {"DESTDIR": str(root)}
    return subprocess.run(
        command, env=env, capture_output=True, text=True, timeout=PATIENCE, check=False, umask=0o77
    )
