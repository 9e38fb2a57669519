"""ClamAV's real daemon, with one signature of the test's own."""

import subprocess
import tempfile
from collections.abc import Iterator
from pathlib import Path

import pytest
from msgspec.structs import replace

from office.documents.pipeline.queue import RENDER
from office.kit.files.tables import files
from tests.failures import expects_error
from tests.machine import require
from tests.office.documents.pipeline.mill import Mill, said
from tests.office.documents.pipeline.samples import pdf_of

MARK = b"%made-up-harm-for-a-test"


@pytest.fixture
def clamd() -> Iterator[str]:
    require("clamd")
    with tempfile.TemporaryDirectory() as name:  # a socket's path must be short
        folder = Path(name)
        (folder / "own.ndb").write_text(f"MadeUp:0:*:{MARK.hex()}\n")
        said = (
            f"LocalSocket {name}/s\nDatabaseDirectory {name}\nStreamMaxLength 1M\nForeground yes\n"
        )
        (folder / "conf").write_text(said)
        command = ["stdbuf", "-oL", "/usr/sbin/clamd", "-c", folder / "conf"]
        with subprocess.Popen(command, stdout=subprocess.PIPE) as daemon:
            try:
                assert any(b"Self checking" in line for line in daemon.stdout)
                yield f"{name}/s"
            finally:
                daemon.kill()


@pytest.mark.slow
def test_an_infected_file_is_deleted_and_a_clean_one_passes(mill: Mill, clamd: str):
    mill.settings = replace(mill.settings, clamd_socket=clamd)
    infected = mill.made(pdf_of("một") + MARK)
    assert (said(infected), infected.source, mill.rows(files)) == (["virus"], None, [])
    assert mill.again(infected.id).state == "failed"
    assert said(mill.made(pdf_of("một"))) == []
    large = pdf_of("một") + b"\n" * (3 << 20)
    assert said(mill.made(large)) == ["not_scanned"]


@expects_error("is given up: pipeline.scanner_away")
def test_a_scanner_that_is_silent_lets_nothing_pass(mill: Mill, tmp_path: Path):
    mill.settings = replace(mill.settings, clamd_socket=str(tmp_path / "none"))
    rendition = mill.start(pdf_of("một"))
    for _ in range(RENDER.attempts):
        assert mill.row(rendition).state == "working"
        mill.hurry()
        mill.work()
    assert (said(mill.row(rendition)), mill.pages(rendition)) == (["scanner_away"], [])
