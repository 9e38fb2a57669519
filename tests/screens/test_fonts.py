"""The size and shape of text on the screens do not depend on the fonts of the device."""

import re
from pathlib import Path

import pytest
from fontTools.subset import parse_unicodes

from scripts.conventions.sources import tracked

ROOT = Path(__file__).parents[2]
FONTS = (ROOT / "hub/client/fonts.css").read_text("utf-8")
OFFICE_FONTS = (ROOT / "hub/client/office-fonts.css").read_text("utf-8")
# Transparent words over the picture of a page, each line stretched to its measured width.
INVISIBLE = ("hub/client/documents/page.css", "serif")
# Opened as a file, also while no hub runs to serve a font.
LAUNCHER = ("deploy/debian/set-up.html", "1.125rem/1.6 system-ui")


def sources(*suffixes):
    for name in tracked(ROOT):
        if name.endswith(suffixes) and not name.startswith(
            ("tests/", "docs/", "scripts/", "bench/")
        ):
            text = (ROOT / name).read_text("utf-8")
            yield name, re.sub(r"(?s)/\*.*?\*/", "", text) if name.endswith(".css") else text


def test_every_style_asks_for_a_bundled_font_first():
    bundled = re.findall(r'font-family: (".+");', FONTS + OFFICE_FONTS)
    allowed = (*bundled, "var(--sans)", "var(--serif)", "var(--mono)", "inherit")
    declaration = re.compile(
        r"(?:font|font-family|--sans|--serif|--mono):\s*((?:\([^)]*\)|[^,;}])+)"
    )
    others = [
        (name, first)
        for name, text in sources(".css", ".html")
        for first in declaration.findall(text)
        if not first.strip().endswith(allowed)
    ]
    assert others == [LAUNCHER, INVISIBLE]


@pytest.mark.slow
def test_every_character_on_the_screens_is_in_a_bundled_range():
    ranges = ",".join(re.findall(r"unicode-range:([^;]+);", FONTS))
    covered = set(map(chr, parse_unicodes(ranges)))
    texts = sources(".css", ".html", ".js", ".ts", ".tsx", ".toml", ".json")
    assert {name: others for name, text in texts if (others := set(text) - covered)} == {}
