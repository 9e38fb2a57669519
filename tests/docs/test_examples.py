"""The examples on the office kit's pages are lines of the code, from the file that they name."""

import re
from pathlib import Path

import pytest

ROOT = Path(__file__).parents[2]
PAGES = sorted((ROOT / "docs/contribute/office").glob("*.md"))
# A comment that names a file, and the lines up to the next one or the block's end.
EXCERPT = re.compile(r"^\{?# (\S+/\S+\.\w+)(?: #\})?\n(.*?)(?=^\{?# |^```)", re.M | re.S)


def without_spaces(text):
    return "".join(text.split())


@pytest.mark.parametrize("page", PAGES, ids=lambda page: page.stem)
def test_an_example_is_in_the_file_that_it_names(page):
    for path, example in EXCERPT.findall(page.read_text(encoding="utf-8")):
        source = without_spaces((ROOT / path).read_text(encoding="utf-8"))
        assert [line for line in example.splitlines() if without_spaces(line) not in source] == []
