"""Compares what two councils show, and sets aside the differences that are declared."""

import re
from collections import Counter, defaultdict
from collections.abc import Iterator
from itertools import takewhile
from typing import NamedTuple

from tests.simulation.marks import marks_in
from tests.support.form_walk import kind_of
from tests.twins.case import Case, Stays
from tests.twins.crawl import Place, Shown
from tests.twins.lines import HISTORY, STATUS

ALWAYS = (
    Stays("a row's history keeps what was done to it", "/office/", f"^{HISTORY}"),
    Stays("the audit log keeps everything", "/office/admin/audit"),
    Stays("jobs have run, and mails have gone", "/office/(jobs|admin/mail)"),
)
SHOWN_CHARACTERS, SHOWN_PLACES = 260, 3


class Difference(NamedTuple):
    place: Place
    sign: str  # "+" if only the council that took back shows the line, "-" if only the other
    line: str


def differences(first: Shown, second: Shown) -> Iterator[Difference]:
    for place in first | second:
        ours, theirs = first.get(place, []), second.get(place, [])
        is_page = not place.path.startswith(("screen:", "mail:"))
        if is_page and ours[:1] != theirs[:1]:  # two different pages have nothing to compare
            told = (lines[0] if lines else f"{STATUS}nothing" for lines in (ours, theirs))
            yield Difference(place, "+", "{}, and the other council {}".format(*told))
            continue
        yield from (Difference(place, "+", it) for it in Counter(ours) - Counter(theirs))
        yield from (Difference(place, "-", it) for it in Counter(theirs) - Counter(ours))


def judge(cases: list[type[Case]], found: list[Difference]) -> list[str]:
    """Return the differences that are not declared, and the declarations that explain nothing."""
    declared = [(case, stays) for case in cases for stays in case.stays]
    marks, used, unexplained = {case.own_mark() for case in cases}, set(), []
    for difference in found:
        owners = marks_in(difference.line) & marks  # no other case may explain such a line
        fitting = {
            (case, stays)
            for case, stays in declared
            if (not owners or case.own_mark() in owners) and _fits(stays, difference, case)
        }
        used |= fitting
        if not (fitting or any(_fits(stays, difference, Case) for stays in ALWAYS)):
            unexplained.append(difference)
    needless = [f"{it[0].__name__} needs no {it[1]}" for it in declared if it not in used]
    return [*_describe(unexplained, cases), *needless]


def _fits(stays: Stays, difference: Difference, case: type[Case]) -> bool:
    pages, words = (
        pattern.replace("MARK", f"(?i:{case.own_mark()})").replace("STATUS", f"^{STATUS}")
        for pattern in (stays.pages, stays.words)
    )
    place = difference.place
    return bool(
        (words or place.name.startswith("/office/"))
        and re.match(pages, place.name)
        and re.search(words, difference.line)
        and re.match(stays.readers, place.reader)
    )


def _same_start(line: str, other: str) -> int:
    return len(list(takewhile(lambda pair: pair[0] == pair[1], zip(line, other, strict=False))))


def _describe(unexplained: list[Difference], cases: list[type[Case]]) -> list[str]:
    """Return each line once, with a few of its pages and all its readers."""
    places, described = defaultdict(list), []
    for place, sign, line in unexplained:
        others = (it.line for it in unexplained if it.place == place and it.sign != sign)
        same = max((_same_start(line, other) for other in others), default=0)
        is_long = same > SHOWN_CHARACTERS // 2
        places[sign, f"{line[:40]} … {line[same - 40 :]}" if is_long else line].append(place)
    for (sign, line), seen in places.items():
        names = {kind_of(place.name.replace(":", " ", 1)): place.name for place in seen}
        readers = dict.fromkeys(place.reader for place in seen)
        told = f"{' '.join([*names.values()][:SHOWN_PLACES])} [{' '.join(readers)}] {sign} "
        for case in cases:
            told, line = (it.replace(case.own_mark(), f"«{case.__name__}»") for it in (told, line))
        described.append(told + line[:SHOWN_CHARACTERS])
    return sorted(described)
