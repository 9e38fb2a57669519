"""The checks of links and of the manual find what they are for, and nothing else."""

from __future__ import annotations

from typing import TYPE_CHECKING

import pytest

from tests.house import links, manual
from tests.house.test_house import written

if TYPE_CHECKING:
    from pathlib import Path


def laid_out(root: Path, files: dict[str, str]) -> list[str]:
    for path, text in files.items():
        written(root, path, text)
    return sorted(files)


def test_a_link_needs_its_file_and_its_heading_and_a_page_its_link(tmp_path: Path) -> None:
    files = {
        "README.md": "[a](docs/a.md#mở-phiên-họp-1) [b](docs/a.md#gone) ![c](c.png) `[d](d.md)`",
        "docs/a.md": "# Mở phiên họp?\n# Mở `phiên` họp\n[up](../README.md) [why](why)",
        "docs/alone.md": "# Alone\n[itself](#alone)",
        "docs/why/1.md": "",
        "ARCHITECTURE.md": "`docs/why/`, `docs/a.md`, `docs/NAME.md`, `hub/gone.py`",
        "deploy/backup": "# See docs/a.md and docs/b.md.",
    }
    assert list(links.problems(tmp_path, laid_out(tmp_path, files))) == [
        "README.md: docs/a.md#gone leads to no heading",
        "README.md: c.png leads to no file",
        "ARCHITECTURE.md: names hub/gone.py",
        "deploy/backup: names docs/b.md",
        "docs/alone.md: no page links to it",
    ]


@pytest.mark.slow
def test_the_manual_names_real_keys_alike_in_both_languages(tmp_path: Path) -> None:
    files = {
        "docs/manual/a.md": "# A\n1. Press **Undo**, then **Frobnicate**.",
        "docs/manual/a.vi.md": "# A\nBấm **Hoàn\ntác**, rồi **Undo**.",
        "docs/manual/b.md": "# B",
        "docs/install.md": "**Anything**",
    }
    assert list(manual.problems(tmp_path, laid_out(tmp_path, files))) == [
        "docs/manual/a.md: no screen says “Frobnicate”",
        "docs/manual/a.vi.md: no screen says “Undo”",
        "docs/manual/a.vi.md: has other steps than docs/manual/a.md",
        "docs/manual/b.md: docs/manual/b.vi.md is missing",
    ]
