"""The speech libraries report nothing to their makers."""

import subprocess
import sys
from importlib.util import find_spec

import pytest

from office.decisions.record.transcripts.model import child_environment
from tests.support.pace import PATIENCE


@pytest.mark.skipif(not find_spec("onnxruntime"), reason="this Python has no onnxruntime")
def test_loading_onnxruntime_stores_no_device_id(tmp_path):
    environment = child_environment() | {"HOME": str(tmp_path)}
    command = [sys.executable, "-c", "import onnxruntime"]
    subprocess.run(command, env=environment, check=True, timeout=PATIENCE)
    assert list(tmp_path.iterdir()) == []
