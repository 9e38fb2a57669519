"""Files are made in a child process, and named so that any PC can save them."""

import os
import re
import signal
import unicodedata
from pathlib import Path

import httpx
import pytest

from hub.auth.service import Door
from hub.errors import UserError
from hub.web.download import safe_name
from office.kit.download import make_file
from tests.hub.served import a_hub
from tests.support.pace import PATIENCE


def maker() -> tuple[int, int]:
    stat = make_file(Path.read_bytes, Path("/proc/self/stat")).split()
    return int(stat[0]), int(stat[18])


@pytest.mark.slow
def test_the_child_is_kept_has_low_priority_and_is_replaced_when_killed(capfd):
    pid, nice = maker()
    assert pid != os.getpid()
    assert maker() == (pid, nice) == (pid, min(19, os.nice(0) + 10))
    os.kill(pid, signal.SIGKILL)
    assert maker()[0] != pid
    with pytest.raises(UserError, match="not_made"):
        make_file(int, "PIN 055940")
    logged = capfd.readouterr().err
    assert "ValueError" in logged
    assert "055940" not in logged


@pytest.mark.parametrize(
    ("name", "safe"),
    [
        ('../12/NQ "a"\r\nb\x00.pdf', "-12-NQ -a- b.pdf"),
        (unicodedata.normalize("NFD", "Nghị quyết\u202e.doc"), "Nghị quyết.doc"),
        ("ệ" * 200 + ".docx", "ệ" * 78 + ".docx"),
        ("..", "_"),
        ("model.safetensors", "model.safetensors"),
    ],
)
def test_names_are_made_safe(name, safe):
    assert safe_name(name) == safe


@pytest.mark.slow
@pytest.mark.no_cover
def test_a_hub_that_hands_out_paper_never_loads_what_makes_it(tmp_path, bundled):
    with a_hub(tmp_path) as hub:  # not forked: it has only what it loads itself
        hub.prepare()
        cookies = hub.start().cookies("C1", Door.DESK)
        with httpx.Client(base_url=hub.url, cookies=cookies, timeout=PATIENCE) as clerk:
            for kind, begins in (("pdf", b"%PDF"), ("docx", b"PK")):
                assert clerk.get(f"/office/sessions/1/paper/roll/{kind}").content.startswith(begins)
        assert not re.search("harfbuzz|lxml", Path(f"/proc/{hub.process.pid}/maps").read_text())
