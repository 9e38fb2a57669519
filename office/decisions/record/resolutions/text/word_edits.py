"""Turns a body that was finished in Word into the edits that the page's editor would make.

Printing adds fragments, such as the sentence on adoption, which cannot be edited.
"""

import re
from collections import Counter
from collections.abc import Callable, Iterator, Sequence
from difflib import SequenceMatcher
from itertools import pairwise, product, zip_longest

from msgspec.structs import replace

from hub.errors import UserError
from office.decisions.record.resolutions.text.final_text import MOST_EDITS, Edit, apply_edit
from office.decisions.record.resolutions.text.fragments import Fragment, mark_in, tidy
from office.kit.fonts import clean_for_print
from office.papers.paperwork.rewording import keeps_verdict
from office.papers.paperwork.tokens import people_in
from office.text.official.document import Block, Picture

Pair = tuple[
    Fragment | None, Fragment | None
]  # a printed fragment, and what the file has in its place
LEAST_ALIKE = 0.5
_WORD = re.compile(r"\s*(?:\w+|\S)")  # or one sign, with the space before it


def edits_from(
    blocks: Sequence[Block],
    fragments: list[Fragment],
    as_printed: Callable[[list[Fragment]], list[Fragment]],
    first: Edit,
) -> list[Edit]:
    """Return the edits after which `fragments` print as `blocks`.

    Each has the reason of `first`.
    """

    def body() -> list[Fragment]:
        return [fragment for fragment in as_printed(fragments) if not fragment.annex]

    uploaded = [fragment for block in blocks if _wording(fragment := Fragment("", block))]
    require_same_people(
        *("\n".join(fragment.text for fragment in side) for side in (body(), uploaded))
    )
    edits: list[Edit] = []
    # An edit renumbers the clauses below it, so their numbers are compared last.
    for wording in (_unnumbered, _wording):
        for key, lines in _new_lines(_pairs(body(), uploaded, wording), fragments).items():
            was = next(fragment.text for fragment in fragments if fragment.key == key)
            text = "\n".join(was if line is None else line for line in lines)
            require_same_verdict(was, text)
            text = _without_filling(text, key, fragments, as_printed)
            edits.append(
                replace(first, number=first.number + len(edits), key=key, was=was, text=text)
            )
            if edits[-1].number > MOST_EDITS:
                raise UserError("resolutions.too_many", most=MOST_EDITS)
            fragments = apply_edit(fragments, edits[-1])
    for old, new in _pairs(body(), uploaded, _wording):
        if old is not new and (differing := old or new):
            raise UserError("resolutions.line_fixed", line=_wording(differing)[:200])
    return edits


def _without_filling(
    written: str,
    key: str,
    fragments: list[Fragment],
    as_printed: Callable[[list[Fragment]], list[Fragment]],
) -> str:
    """Return a fragment's new text with the draft's own words where printing had filled in others.

    Those are nobody's edit. They stay only if the text would print otherwise without them.
    """

    def printed_with(words: str) -> list[str]:
        edit = Edit(number=0, key=key, text=words, reason="", by="", at=0)
        return [_wording(fragment) for fragment in as_printed(apply_edit(fragments, edit))]

    drafted, printed = (
        next(_typed(fragment) for fragment in side if fragment.key == key)
        for side in (fragments, as_printed(fragments))
    )
    if drafted == printed or not written:
        return written
    shown, own = (_WORD.findall(words.rstrip(".")) for words in (printed, drafted))
    typed = _WORD.findall(written)
    kept = SequenceMatcher(None, shown, typed, autojunk=False).get_matching_blocks()
    fillings = [
        (slice(a - run.a + run.b, b - run.a + run.b), own[c:d])
        for how, a, b, c, d in SequenceMatcher(None, shown, own, autojunk=False).get_opcodes()
        for run in [run for run in kept if run.a <= a and b <= run.a + run.size][:1]
        if how != "equal"
    ]
    wanted = printed_with(written)
    # All at once, or else as many as possible from the first on.
    for count in range(len(fillings), 0, -1):
        undone = list(typed)
        for place, words in reversed(fillings[:count]):
            undone[place] = words
        if printed_with("".join(undone)) == wanted:
            return "".join(undone)
    return written


def require_same_people(voted: str, written: str) -> None:
    """Raise UserError if the written text drops, exchanges or adds people of the voted one.

    People may be added to a text that named nobody.
    """
    was, now = (
        Counter(name for line in side.splitlines() for name in people_in(line, addressed=True))
        for side in (voted, written)
    )
    if (
        any(name not in now for name in was)
        or (was - now and now - was)
        or (was and now.keys() - was)
    ):
        raise UserError("resolutions.person_fixed")


def require_same_verdict(voted: str, written: str) -> None:
    """Refuse words that reverse a paragraph's meaning, or give its person another post."""
    if not any(keeps_verdict(voted, line) for line in (written, *written.splitlines()[:1])):
        raise UserError("resolutions.verdict_fixed")


def _wording(fragment: Fragment) -> str:
    """Return a fragment's words without what printing adds or changes."""
    if isinstance(fragment.block, Picture):
        return "[…]"
    return tidy(clean_for_print(fragment.text)).replace("./.", ".")


def _unnumbered(fragment: Fragment) -> str:
    """Return a fragment's words without its leading number."""
    _, mark = mark_in(words := _wording(fragment))
    return words[mark.end() :] if mark else words


def _likeness(*sides: Sequence[Fragment]) -> float:
    """Return the share of the words of the longer side that the other has too."""
    left, right = ({word for fragment in side for word in fragment.text.split()} for side in sides)
    return len(left & right) / max(len(left), len(right), 1)


def _pairs(
    old: list[Fragment], new: list[Fragment], wording: Callable[[Fragment], str]
) -> Iterator[Pair]:
    """Pair the fragments in their order. An unchanged one is paired with itself."""
    matcher = SequenceMatcher(None, [*map(wording, old)], [*map(wording, new)], autojunk=False)
    for how, a, b, c, d in matcher.get_opcodes():
        if how == "equal":
            yield from ((fragment, fragment) for fragment in old[a:b])
        elif max(b - a, d - c) > MOST_EDITS:
            raise UserError("resolutions.too_many", most=MOST_EDITS)
        else:
            yield from _pair_changed(old[a:b], new[c:d])


def _pair_changed(old: list[Fragment], new: list[Fragment]) -> Iterator[Pair]:
    """Pair changed neighbours by position, or by their words where some are added or gone."""
    places = product(range(len(old)), range(len(new))) if len(old) != len(new) else ()
    shares = {(a, b): _likeness([old[a]], [new[b]]) for a, b in places}
    alike: list[tuple[int, int]] = []
    for a, b in sorted(shares, key=shares.__getitem__, reverse=True):
        if shares[a, b] >= LEAST_ALIKE and all((a - c) * (b - d) > 0 for c, d in alike):
            alike.append((a, b))  # it crosses no better pair
    for (a, b), (c, d) in pairwise([(0, 0), *sorted(alike), (len(old), len(new))]):
        yield from zip_longest(old[a:c], new[b:d])


def _new_lines(pairs: Iterator[Pair], fragments: list[Fragment]) -> dict[str, list[str | None]]:
    """Return the lines that replace each changed fragment. None stands for the fragment as it is.

    A new line joins the fragment above it. What the journal adds to the text has no fragment to
    edit.
    """
    lines: dict[str, list[str | None]] = {}
    editable = {fragment.key for fragment in fragments}
    key = fragments[0].key
    for old, new in pairs:
        if old and old.key not in editable:
            continue
        key = old.key if old else key
        added = [] if new is None else [None if new is old else _typed(new)]
        lines.setdefault(key, []).extend(added)
    return {key: new_lines for key, new_lines in lines.items() if new_lines != [None]}


def _typed(fragment: Fragment) -> str:
    """Return a fragment as the editor holds it: a paragraph or a table's row on each line."""
    rows = fragment.text.replace("|\n|", "|\0|").split("\0")
    return "\n".join(map(tidy, rows)).replace("./.", ".")
