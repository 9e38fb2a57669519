"""The checks of links and of the manual find what they are for, and nothing else."""

from pathlib import Path

import pytest

from scripts.conventions import contents, links, manual
from tests.scripts.helpers import written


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
        "docs/office/a.md": "# A\n1. Press **Undo**, then **Frobnicate**. ![](a)",
        "docs/office/a.vi.md": "# A\nBấm **Hoàn\ntác**, rồi **Undo**. ![](a)",
        "docs/office/b.md": "# B",
        "docs/operate/cluster.md": "**Anything**",
        "docs/operate/install.md": "# Install",
    }
    assert list(manual.problems(tmp_path, laid_out(tmp_path, files))) == [
        "docs/office/a.md: no screen says “Frobnicate”",
        "docs/office/a.vi.md: no screen says “Undo”",
        "docs/office/a.vi.md: has other steps than docs/office/a.md",
        "docs/office/b.md: has no picture",
        "docs/office/b.md: docs/office/b.vi.md is missing",
        "docs/operate/install.md: docs/operate/install.vi.md is missing",
    ]


def test_a_page_needs_its_own_name_and_one_place_in_the_navigation(tmp_path: Path) -> None:
    pages = ("README", "same", "use/README", "use/a", "use/a.vi", "use/b", "use/c", "use/same")
    files = {f"docs/{page}.md": "" for page in pages}
    files["docs/contents.toml"] = 'readers = [["use"]]'
    files["docs/use/contents.toml"] = """
        section = [{ title = { en = "Use" }, pages = ["a", "b", "b", "gone", "same"] }]
    """
    laid_out(tmp_path, files)
    assert list(contents.problems(tmp_path)) == [
        "docs/use/contents.toml: a title is not in both languages",
        "docs: the contents.toml files list b 2 times",
        "docs: the contents.toml files list c 0 times",
        "docs: 0 pages are named gone",
        "docs: 2 pages are named same",
    ]
