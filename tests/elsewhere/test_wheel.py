"""The wheel holds what pages load, and neither their sources nor a word of where those are."""

import zipfile
from pathlib import Path

import pytest

from hatch_build import SCREENS

pytestmark = [pytest.mark.slow, pytest.mark.no_cover, pytest.mark.timeout(300)]


def test_it_has_no_source_maps_and_names_none(wheel: Path) -> None:
    with zipfile.ZipFile(wheel) as packed:
        names = packed.namelist()
        naming = [name for name in names if b"sourceMappingURL" in packed.read(name)]
    assert {name.split("/")[0] for name in names if name.endswith(".js")} >= set(SCREENS)
    assert [name for name in names if name.endswith((".map", ".ts", ".tsx", "/meta.json"))] == []
    assert naming == []


def test_it_brings_the_manual_with_its_pictures(wheel: Path) -> None:
    with zipfile.ZipFile(wheel) as packed:
        names = set(packed.namelist())
    assert {"hub/docs/run-a-meeting/chair.vi.md", "hub/docs/pictures/vi/desk-break.webp"} <= names
    assert {"hub/ARCHITECTURE.md", "hub/CONTRIBUTING.md"} <= names
    assert {"hub/docs/contents.toml", "hub/docs/search-words.toml"} <= names


def test_it_brings_the_verifier_and_its_pages(wheel: Path) -> None:
    with zipfile.ZipFile(wheel) as packed:
        names = {name.partition("-")[0] for name in packed.namelist()}
    pages = {f"hub/static/bundle/{name}" for name in ("manifest.json", "main", "worker")}
    assert {"hub/verifiable/verify.mjs", *pages} <= names
