"""What `test_copy.py` shares with other tests."""

import subprocess

from tests.hub.forked import run_command


def nghitruong(*arguments: object, **environment: str) -> subprocess.CompletedProcess[str]:
    return run_command(*arguments, **{"NGHITRUONG_LANGUAGE": "en"} | environment)
