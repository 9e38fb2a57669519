"""The enacting clause and the day of effect: what a draft leaves blank until the vote."""

import re
from collections.abc import Sequence
from datetime import date

from hub.catalogue import text
from hub.record.shapes import SessionRecord
from office.decisions.record.resolutions.text.effective_dates import main_date
from office.decisions.record.resolutions.text.fragments import ENACTED, Fragment, tidy
from office.text.official.document import Official, Paragraph, Style
from office.text.official.texts import dated, issuer, session_ordinal

CLAUSE = "enacted"  # the key of the clause where the draft has none
_GAP = r"[\d….\s_]*"
_DAY = rf"ngày(?:{_GAP}tháng{_GAP}năm|{_GAP}/{_GAP}/)(?:\s*(?:\d+|…+|\.{{3,}}|_+))*"
_PASSED = re.compile(rf"{ENACTED.pattern}(?:,? (?:vào )?(?:{_DAY}|ngày \d+[.-]\d+[.-]\d+))?")
_ANY_DAY = re.compile(rf"{_DAY}|ngày ?(?:…+|\.{{3,}}|_+)(?=\.?$|[,;]| và)")
_BLANK = re.compile(r"\b(?:số|ngày|tháng|năm):? ?(?:…|\.{3}|__)|\bsố /|ngày tháng (?:\d|năm(?! s))")
_END = re.compile(r"\s*\.?\s*/\s*\.$")


def blanks_in(fragments: Sequence[Fragment]) -> list[str]:
    return [p.key for p in fragments if isinstance(p.block, Paragraph) and _BLANK.search(p.text)]


def add_enacting_text(
    fragments: Sequence[Fragment],
    session: SessionRecord,
    adopted: date,
    effective: date,
    *,
    heading: bool = True,
) -> list[Fragment]:
    """Return the text with the council's name, the enacting clause and the day of effect."""
    passed = text("vi", "resolutions.clause", by=" ".join(_council(session)), day=dated(adopted))
    body = [_filled(fragment, passed, effective) for fragment in fragments if not fragment.annex]
    if not any(passed in fragment.text for fragment in body):
        body.append(Fragment(CLAUSE, Paragraph(f"{passed}.")))
    if not main_date(body, adopted):
        effect = text("vi", "resolutions.clause_effect", clause=passed, day=dated(effective))
        body = [p.saying(p.text.replace(passed, effect)) if passed in p.text else p for p in body]
    if isinstance(body[-1].block, Paragraph):
        body[-1] = body[-1].saying(f"{body[-1].text.rstrip('.')}./.")
    council, when = _council(session)
    heads = (" ".join(issuer(council)), when.upper()) if heading else ()
    above = [
        Fragment(f"by{at}", Paragraph(head, Style.CENTRED)) for at, head in enumerate(heads) if head
    ]
    return [*above, *body, *(fragment for fragment in fragments if fragment.annex)]


def has_heading(official: Official, session: SessionRecord) -> bool:
    """Return whether a finished paper names the council above its text."""
    council, _ = _council(session)
    return official.blocks[:1] == (Paragraph(" ".join(issuer(council)), Style.CENTRED),)


def _filled(fragment: Fragment, passed: str, effective: date) -> Fragment:
    """Return a paragraph with its enacting clause and any blank day of effect filled in."""
    if not isinstance(fragment.block, Paragraph):
        return fragment
    words = _PASSED.sub(lambda _: passed, _END.sub(".", fragment.text), count=1)
    effect = main_date([fragment.saying(words)], effective)
    blank = _ANY_DAY.match(words, effect.offset) if effect else None
    if blank and not re.search(r"\d\D+\d+\D+(?:\d{4}|\d\d$)", blank[0]):
        words = words[: blank.start()] + dated(effective) + words[blank.end() :]
    return fragment if words == fragment.text else fragment.saying(words)


def _council(session: SessionRecord) -> tuple[str, str]:
    """Return the council's name, and its term and session, as in `khóa XIX, kỳ họp thứ 3`."""
    numbered = re.search(r"\bkh(?:óa|oá) ([IVXL]+|\d+)\b", f"{session.term} {session.name}", re.I)
    term = numbered[1] if numbered else "".join(re.findall(r"^[IVXL]+\b", session.term))
    council = session.council.replace("HĐND", text("vi", "resolutions.council"))
    term = term and text("vi", "resolutions.term", term=term)
    which = session.number and text(
        "vi", "resolutions.session", number=session_ordinal(session.number)
    )
    return tidy(council), ", ".join(filter(None, (term, which or session.name)))
