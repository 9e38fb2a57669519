"""What `test_demo.py` shares with other tests."""

from pathlib import Path

from tests.support.ports import free_port


def demo(data: Path, *more: str) -> list[str]:
    return ["demo", "--data", str(data), "--port", str(free_port()), *more]
