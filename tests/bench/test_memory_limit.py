"""The limit of the benchmark `memory_sitting` is real, or else it is reported as absent."""

import subprocess
import sys

import pytest

from bench import memory_limit


def test_only_a_process_beyond_the_limit_is_killed():
    with memory_limit.memory_limit(60) as limit:
        if limit is None:
            pytest.skip("this system gives us no memory cgroup")
        for megabytes, killed in ((10, 0), (120, 1)):
            script = f"content = b'x' * ({megabytes} << 20)"
            done = subprocess.run(limit.command(sys.executable, "-c", script), timeout=60)
            assert (bool(done.returncode), limit.killed()) == (bool(killed), killed)


def test_a_cgroup_without_a_memory_controller_is_no_limit(tmp_path, monkeypatch):
    monkeypatch.setattr(memory_limit, "_own_cgroup", lambda: tmp_path)
    with memory_limit.memory_limit(60) as limit:
        assert limit is None
    assert list(tmp_path.iterdir()) == []
