"""Every command of our pages works as it is written, on a clean Debian.

`make soak ARGS="tests/docs -k rules"` types one page.
"""

import re
import tempfile
from collections.abc import Iterator
from pathlib import Path

import pytest

from scripts.conventions.manual import is_for_users
from tests.deploy.standby_page_helpers import type_the_page
from tests.docs.pages import FENCE, NOT_TYPED, PAGES, SESSION, TYPED, commands, steps
from tests.docs.reader import Reader
from tests.docs.table import BEFORE, BEGINS, ENDS, LEFT_OUT, ON_TWO_PCS, SECTIONS, THEN
from tests.support.browsing import ROOT
from tests.support.pcs import some_pcs

LIKE_A_COMMAND = re.compile(
    r"^ *(\$ |(sudo|apt-get|systemctl|make|nghitruong|python3?|pip) "
    r"|(deploy|scripts|\.venv|/opt)/)",
    re.MULTILINE,
)
RESOLVES = re.compile(r"\bpip3? install(?!.*--no-deps)|\bnpm (install|update)")


@pytest.fixture(scope="module")
def reader() -> Iterator[Reader]:
    with tempfile.TemporaryDirectory(prefix="nt-docs-") as folder:
        yield Reader(Path(folder))


@pytest.mark.soak
@pytest.mark.parametrize("page", BEGINS)
def test_a_page_can_be_typed_as_it_is_written(reader: Reader, page: str) -> None:
    faults = reader.read(page)
    assert faults == [], "\n".join(faults)


@pytest.mark.soak
def test_the_standby_page_can_be_typed_on_two_clean_pcs(reader: Reader) -> None:
    with some_pcs("192.168.10.2", "192.168.10.3", below=reader.disk_for(ON_TWO_PCS)) as (a, b):
        type_the_page({"At A": a, "At B": b})


def test_every_page_with_commands_has_its_reader() -> None:
    typed = {page.replace(".vi.md", ".md") for page in PAGES if commands(page)}
    assert typed == {*BEGINS, ON_TWO_PCS}


def test_a_translation_has_the_commands_and_files_of_its_original() -> None:
    for page in (page for page in PAGES if page.endswith(".vi.md")):
        original = steps(page.replace(".vi.md", ".md"))
        assert [step[1:] for step in steps(page)] == [step[1:] for step in original], page


def test_the_manual_and_the_decisions_have_nothing_to_type() -> None:
    pages = [page for page in PAGES if is_for_users(page) or page.startswith("docs/decisions/")]
    assert pages
    assert [page for page in pages if steps(page)] == []


def test_a_page_that_is_read_in_sections_loses_nothing_before_or_between_them() -> None:
    for page in {page for page, _ in SECTIONS}:
        first = [step for one in SECTIONS if one[0] == page for step in steps(*one)]
        assert steps(page)[: len(first)] == first


def test_the_table_names_no_command_that_is_gone() -> None:
    known = {page: [typed.command for typed in commands(page)] for page in PAGES}
    assert [one for page, rows in LEFT_OUT.items() for one in rows if one not in known[page]] == []
    assert {*BEFORE, *THEN, *ENDS} - {one for rows in known.values() for one in rows} == set()


@pytest.mark.slow
@pytest.mark.parametrize("page", PAGES)
def test_no_command_hides_in_a_block_that_is_not_typed(page: str) -> None:
    text = (ROOT / page).read_text(encoding="utf-8")
    assert "```" not in FENCE.sub("", text)
    for block in FENCE.finditer(text):
        if block["kind"] not in (*TYPED, SESSION):
            assert block["kind"] in NOT_TYPED
            assert not LIKE_A_COMMAND.search(block["text"])


def test_no_way_to_install_resolves_anything_anew() -> None:
    texts = [one.command for page in PAGES for one in commands(page)]
    texts += [one.read_text("utf-8") for one in (ROOT / "deploy").rglob("*") if one.is_file()]
    assert [text for text in texts if RESOLVES.search(text)] == []


def test_the_readme_says_on_its_first_screen_how_to_try_and_to_test() -> None:
    first = "\n".join((ROOT / "README.md").read_text(encoding="utf-8").splitlines()[:24])
    assert "make demo" in first
    assert "make test" in first
