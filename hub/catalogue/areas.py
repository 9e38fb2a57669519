"""Read the catalogue's files, each when one of its texts is first needed.

A key starts with its area, which is the name of its file or slice. A whole language takes 5 MB, and
most processes need a few areas of one language and a few words of the other.
"""

import json
from collections.abc import Iterator, Mapping
from functools import cache
from pathlib import Path

ROOT = Path(__file__).parents[2]
# Office slices and portal parts keep their texts in their own folders.
SLICE_FILES = ("office/*/*/words/{}.json", "office/*/*/*/words/{}.json", "portal/*/words/{}.json")


class Catalogue(Mapping[str, str]):
    """A language's texts by key, with some of them replaced. Iterating reads every area."""

    def __init__(self, language: str, replaced: Mapping[str, str]) -> None:
        self._language = language
        self._replaced = replaced
        self._areas = _area_files(language).keys()

    def __getitem__(self, key: str) -> str:
        if key in self._replaced:
            return self._replaced[key]
        area = key.partition(".")[0]
        if area not in self._areas:
            raise KeyError(key)
        return _read_area(self._language, area)[key]

    def __iter__(self) -> Iterator[str]:
        for area in self._areas:
            yield from _read_area(self._language, area)

    def __len__(self) -> int:
        return sum(1 for _ in self)

    def area(self, name: str) -> dict[str, str]:
        """Return the texts of one area."""
        return {key: self[key] for key in _read_area(self._language, name)}


@cache
def _area_files(language: str) -> dict[str, Path]:
    files = {file.stem: file for file in ROOT.glob(f"hub/catalogue/{language}/*.json")}
    for pattern in SLICE_FILES:
        files |= {file.parents[1].name: file for file in ROOT.glob(pattern.format(language))}
    return files


@cache
def _read_area(language: str, area: str) -> dict[str, str]:
    texts: dict[str, str] = json.loads(_area_files(language)[area].read_text(encoding="utf-8"))
    return texts
