"""What `test_units.py` shares with other tests."""

import re
import subprocess
from pathlib import Path

NOT_INSTALLED = re.compile(r"Command /opt/nghitruong/\S+ is not executable")


def complaints(unit: Path) -> list[str]:
    """Return what systemd finds wrong with a unit, but that its programme is not here."""
    told = subprocess.run(
        ["systemd-analyze", "verify", str(unit)],
        capture_output=True, text=True, timeout=20, check=False,
    )  # fmt: skip
    own = [line for line in told.stderr.splitlines() if unit.stem.partition("@")[0] in line]
    return [line for line in own if not NOT_INSTALLED.search(line)]
