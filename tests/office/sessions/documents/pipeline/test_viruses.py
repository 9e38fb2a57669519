"""ClamAV's real daemon, with one signature of the test's own."""

from pathlib import Path

import pytest
from msgspec.structs import replace

from office.kit.files.tables import files
from office.sessions.documents.pipeline.queue import RENDER
from tests.office.sessions.documents.pipeline.mill import Mill, said
from tests.office.sessions.documents.pipeline.samples import pdf_of
from tests.support.failures import expects_error
from tests.support.scanner import MARK, clamd


@pytest.mark.slow
def test_an_infected_file_is_deleted_and_a_clean_one_passes(mill: Mill):
    with clamd() as address:
        mill.settings = replace(mill.settings, clamd_socket=address)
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
