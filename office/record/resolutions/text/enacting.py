"""The enacting clause and the day of effect: what a draft leaves blank until the vote."""

from __future__ import annotations

import re
from contextlib import suppress
from datetime import date
from typing import TYPE_CHECKING

from hub.catalogue import text
from office.official.document import Paragraph, Style
from office.official.wording import dated, issuer
from office.record.resolutions.text.pieces import ENACTED, Piece, tidy

if TYPE_CHECKING:
    from collections.abc import Iterator, Sequence

    from hub.record.shapes import SessionRecord

CLAUSE = "enacted"  # the key of the clause where the draft has none
_GAP = r"[\d….\s_]*"
_DAY = rf"ngày(?:{_GAP}tháng{_GAP}năm|{_GAP}/{_GAP}/)(?:\s*(?:\d+|…+|\.{{3,}}|_+))*"
_PASSED = re.compile(rf"{ENACTED.pattern}(?:,? (?:vào )?{_DAY})?")
_EFFECT = r"có hiệu lực(?: thi hành)?(?: kể)? từ "
_FROM_DAY = re.compile(rf"(?<=từ ){_DAY}")
_OWN_EFFECT = re.compile(rf"Nghị quyết này [^“;]*?{_EFFECT}")
_NAMED = re.compile(r"ngày (\d{1,2})(?: tháng |/)(\d{1,2})(?: năm |/)(\d{4})")
_BLANK = re.compile(r"\b(?:số|ngày|tháng|năm):? ?(?:…|\.{3}|__)|\bsố /|ngày tháng (?:\d|năm(?! s))")
_END = re.compile(r"\s*\.?\s*/\s*\.$")


def effect_named(pieces: Sequence[Piece], adopted: date) -> date | None:
    """Return the day from which the text itself says that it is in force."""
    for _, rest in _effects(pieces):
        if named := _NAMED.match(rest):
            with suppress(ValueError):
                return date(*map(int, reversed(named.groups())))
        elif re.match(r"ngày (?:được )?(?:(?:Hội đồng|HĐND)[^.;]*)?thông qua", rest):
            return adopted
    return None


def _effects(pieces: Sequence[Piece]) -> Iterator[tuple[Piece, str]]:
    for piece in pieces:
        if not piece.annex and (found := _OWN_EFFECT.search(piece.text)):
            yield piece, piece.text[found.end() :]


def blanks_in(pieces: Sequence[Piece]) -> list[str]:
    """Return the keys of the paragraphs that still wait for a number or a date."""
    return [p.key for p in pieces if isinstance(p.block, Paragraph) and _BLANK.search(p.text)]


def enacted(
    pieces: Sequence[Piece], session: SessionRecord, adopted: date, effective: date
) -> list[Piece]:
    """Return the text with the council's name, the enacting clause and the day of effect."""
    passed = text("vi", "resolutions.clause", by=" ".join(_council(session)), day=dated(adopted))
    body = [_filled(one, passed, dated(effective)) for one in pieces if not one.annex]
    if not any(passed in one.text for one in body):
        body.append(Piece(CLAUSE, Paragraph(f"{passed}.")))
    if not any(_effects(body)):
        effect = text("vi", "resolutions.clause_effect", clause=passed, day=dated(effective))
        body = [p.saying(p.text.replace(passed, effect)) if passed in p.text else p for p in body]
    if isinstance(body[-1].block, Paragraph):
        body[-1] = body[-1].saying(f"{body[-1].text.rstrip('.')}./.")
    council, when = _council(session)
    heads = " ".join(issuer(council)), when.upper()
    above = [Piece(f"by{at}", Paragraph(one, Style.CENTRED)) for at, one in enumerate(heads) if one]
    return [*above, *body, *(one for one in pieces if one.annex)]


def _filled(piece: Piece, passed: str, effective: str) -> Piece:
    if not isinstance(piece.block, Paragraph):
        return piece
    words = _PASSED.sub(lambda _: passed, _END.sub(".", piece.text), count=1)
    effect = _OWN_EFFECT.search(words)
    blank = effect and _FROM_DAY.match(words, effect.end())
    if blank and not _NAMED.match(blank[0]):
        words = words[: blank.start()] + effective + words[blank.end() :]
    return piece if words == piece.text else piece.saying(words)


def _council(session: SessionRecord) -> tuple[str, str]:
    """Name council, term and session: `Hội đồng nhân dân tỉnh … khóa XIX, kỳ họp thứ 3`."""
    numbered = re.search(r"\bkh(?:óa|oá) ([IVXL]+|\d+)\b", f"{session.term} {session.name}", re.I)
    term = numbered[1] if numbered else "".join(re.findall(r"^[IVXL]+\b", session.term))
    council = session.council.replace("HĐND", text("vi", "resolutions.council"))
    term = term and text("vi", "resolutions.term", term=term)
    which = text("vi", "resolutions.session", number=session.number) if session.number else ""
    return tidy(council), ", ".join(filter(None, (term, which or session.name)))
