"""Names the cause of a difference from LibreOffice, by the file's XML and not by our reader."""

import re
import unicodedata
from collections.abc import Callable, Iterable
from xml.etree.ElementTree import Element

from office.kit.tabular.formats.package import Package
from office.kit.word_text.gaps import GAP

UNEXPLAINED = "unexplained"
_PRIVATE = re.compile("[\ue000-\uf8ff]")
_LABEL = re.compile(r"(?:\w{1,4}\.)*\d+(?:\.\w{1,4})*[.)]?")
_LATIN_FORMATS = re.compile("decimal(Zero)?|(lower|upper)(Letter|Roman)|bullet|none|custom")
# Two ways to write the same. Each is tried on top of those before it.
_SPELLINGS: dict[str, Callable[[str], str]] = {
    "spaces and soft hyphens": lambda text: unicodedata.normalize("NFC", text.replace("\xad", "")),
    "bullets": lambda text: re.sub(r"(?<!\S)(?:[^\w\s☐☒]|o)(?!\S)", "-", text),
    "indices": lambda text: unicodedata.normalize("NFKC", re.sub(r"[_^]\((.*?)\)", r"\1", text)),
    "not in LibreOffice's export": lambda text: re.sub("[☐☒]", "", text),
}


class Causes:
    """Knows the text of one file that either program leaves out or replaces."""

    def __init__(self, file: bytes) -> None:
        package = Package(file)
        main = package.main_part()
        self._root = root = package.tree(main)
        styles = package.linked(main, "styles").iterfind("style/rPr/vanish/../..")
        hidden = [style.get("styleId") for style in styles]
        self._only_theirs = {
            "tracked deletions": self._text("del", "moveFrom"),
            "struck text": self._text("r/rPr/strike/../.."),
            "hidden text": self._text(
                "r/rPr/vanish/../..", *(f"p/pPr/pStyle[@val='{name}']/../.." for name in hidden)
            ),
            "prompts": self._text("sdt/sdtPr/showingPlcHdr/../.."),
        }
        floating = ("p/pPr/framePr/../..", "tbl/tblPr/tblpPr/../..", "tc//txbxContent")
        self._frames = self._text(*floating, "oMath") + " ".join(
            entry.get("val", "") for entry in root.iter("listEntry")
        )
        self._has_formula = root.find(".//oMath") is not None
        formats = package.linked(main, "numbering").iter("numFmt")
        self._has_other_numerals = not all(
            _LATIN_FORMATS.fullmatch(entry.get("val", "")) for entry in formats
        )
        self._stored = self._text("fldSimple", "sdt/sdtPr/dataBinding/../..") + _results(root)

    def of(self, ours: str, theirs: str) -> str:
        if GAP.search(ours):
            return "named by a note"
        if len(ours) == len(theirs) == len(_PRIVATE.findall(theirs)) > 1:
            return "symbol fonts"
        if ours and ours.replace("☐", "\uf0a3") == theirs:
            return "symbol fonts"
        if self._has_other_numerals and _LABEL.fullmatch(ours) and _is_other_numeral(theirs):
            return "numbers in words or other scripts"
        for cause, respell in _SPELLINGS.items():
            ours, theirs = respell(ours), respell(theirs)
            if "".join(ours.split()) == "".join(theirs.split()):
                return cause
        return self._of_words(_words(ours), _words(theirs), "/" in ours)

    def _of_words(self, ours: list[str], theirs: list[str], has_fraction: bool) -> str:
        if set(ours) <= set(theirs) and (added := set(theirs) - set(ours)):
            causes = (name for name, text in self._only_theirs.items() if _holds(text, added))
            return next(causes, UNEXPLAINED)
        if ours and not theirs:
            is_formula = self._has_formula and has_fraction
            return (
                "not in LibreOffice's export"
                if is_formula or _holds(self._frames, ours)
                else UNEXPLAINED
            )
        return "stored values" if ours and _holds(self._stored, ours) else UNEXPLAINED

    def _text(self, *paths: str) -> str:
        elements = (element for path in paths for element in self._root.iterfind(f".//{path}"))
        return "".join(text for element in elements for text in element.itertext())


def _results(root: Element) -> str:
    """Return the stored results of the fields that are made of marks."""
    texts, is_result = [], False
    for element in root.iter():
        if element.tag == "fldChar":
            is_result = element.get("fldCharType") == "separate"
        elif element.tag == "t" and is_result:
            texts.append(element.text or "")
    return "".join(texts)


def _is_other_numeral(text: str) -> bool:
    """Whether a text is one word that has more than figures and single Latin letters."""
    return len(text.split()) == 1 and bool(re.search(r"[^\x00-\x7f]|\*|[a-zA-Z]{2}", text))


def _words(text: str) -> list[str]:
    return re.findall(r"\w+", text)


def _holds(text: str, words: Iterable[str]) -> bool:
    return all(word in text for word in words)
