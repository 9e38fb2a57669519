"""The longest time for which publishing, an erasure, an import or a job holds the office's lock.

The work runs in `locks_work.py`, under this or another installation's interpreter.
"""

import json
import subprocess
import sys
from pathlib import Path

from bench.machine import ROOT
from bench.rounds import Unable

BARS = {"longest_hold_ms": 1000}
RUN_SECONDS = 3600
SHOWN = 15


def measure(folder: Path, *, quick: bool, python: str = "") -> dict[str, object]:
    """Return the longest holds. A quick run has a tenth of the rows."""
    done = subprocess.run(
        [python or sys.executable, "-", str(folder / "data"), "10" if quick else "1"],
        input=Path(__file__).with_name("locks_work.py").read_text("utf-8"),
        cwd=Path(python).absolute().parents[2] if python else ROOT,  # the checkout of its .venv
        stdout=subprocess.PIPE,
        encoding="utf-8",
        timeout=RUN_SECONDS,
        check=False,
    )
    if done.returncode:
        raise Unable("the work failed")
    holds: dict[str, list[int]] = json.loads(done.stdout.splitlines()[-1])
    longest = sorted(holds.items(), key=lambda entry: entry[1], reverse=True)
    return {
        "longest_hold_ms": longest[0][1][0],
        "most_cpu_ms": max(cpu for _, cpu, _ in holds.values()),
        "publishing_ms": holds["publishing"][0],
        "erasing_ms": holds["erasing"][0],
        "reminding_ms": holds["assignments.reminding"][0],
        "long_act_ms": holds["long_act"][0],
        "repealing_act_ms": holds["repealing_act"][0],
        "importing_ms": max(hold[0] for name, hold in holds.items() if name.endswith(".importing")),
        "bars": BARS,
        "each_ms_cpu_ms_and_statements": dict(longest[:SHOWN]),
    }
