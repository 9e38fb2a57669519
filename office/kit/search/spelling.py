"""Other spellings of search words: abbreviations, and i for y.

All words here are folded: in lower case and without diacritics.
"""

import re

from office.kit.search.rules import TITLE

ABBREVIATIONS = {
    "nq": "nghi quyet", "nghiquyet": "nghi quyet", "qd": "quyet dinh", "ttr": "to trinh",
    "hdnd": "hoi dong nhan dan", "ubnd": "uy ban nhan dan", "mttq": "mat tran to quoc",
    "ubmttq": "uy ban mat tran to quoc", "dbqh": "dai bieu quoc hoi", "tand": "toa an nhan dan",
    "vksnd": "vien kiem sat nhan dan", "txct": "tiep xuc cu tri", "ktxh": "kinh te xa hoi",
    "kt xh": "kinh te xa hoi", "nsnn": "ngan sach nha nuoc", "gpmb": "giai phong mat bang",
    "bhyt": "bao hiem y te", "bhxh": "bao hiem xa hoi", "atgt": "an toan giao thong",
    "attp": "an toan thuc pham", "pccc": "phong chay chua chay", "tthc": "thu tuc hanh chinh",
    "cchc": "cai cach hanh chinh", "cccd": "can cuoc cong dan", "ntm": "nong thon moi",
    "dtts": "dan toc thieu so", "thcs": "trung hoc co so", "thpt": "trung hoc pho thong",
    "kcn": "khu cong nghiep", "htx": "hop tac xa", "tp": "thanh pho",
}  # fmt: skip
_ABBREVIATION = re.compile(rf"(?<![^ ])({TITLE}?)({'|'.join(ABBREVIATIONS)})(?![^ ])")
# "sỹ" is "sĩ" and "quy" is "qui", but "tay" is not "tai". In terms the tone stands last.
_FINAL_Y = re.compile(r"\b(qu|[hklmstv]?)y\b")
_FINAL_I = re.compile(r"\b(qu|[hklmstv]?)i\b")


def normalize_terms(terms: str) -> str:
    """Expand abbreviations in folded words, and write i wherever y is interchangeable with it."""
    return y_to_i(_ABBREVIATION.sub(_expand, terms))


def _expand(match: re.Match[str]) -> str:
    title_mark, abbreviation = match.groups()
    return " ".join(title_mark + word for word in ABBREVIATIONS[abbreviation].split())


def y_to_i(folded: str) -> str:
    return _FINAL_Y.sub(r"\1i", folded)


def i_to_y(folded: str) -> str:
    return _FINAL_I.sub(r"\1y", folded)
