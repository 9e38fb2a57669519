"""What the secretary must confirm about a resolution's text, details, signer and dates."""

from collections.abc import Container, Iterator, Sequence
from datetime import date, timedelta

from hub.meeting.rules.time_limits import usual_days
from office.decisions.record.resolutions.text.details import Details
from office.decisions.record.resolutions.text.effective_dates import effective_dates, main_date
from office.decisions.record.resolutions.text.final_text import Matter, Point
from office.decisions.record.resolutions.text.fragments import Fragment, misnumbered
from office.decisions.record.resolutions.voted_draft import VotedDraft
from office.kit.fingerprints import fingerprint_of
from office.kit.word_text.gaps import gaps_in
from office.papers.paperwork.tokens import keys_of
from office.text.official.addressees import split_recipients
from office.text.official.document import Signer

NOTICE = timedelta(days=usual_days("resolution_effect"))
PREFIX = "detail-"
# No reason lets a commune's normative resolution apply to the past:
# Law 64/2025/QH15, Article 55(3), as amended by Law 87/2025/QH15, Article 1(21).
FORBIDDEN = "effect_forbidden"
SUBSTITUTE = "substitute"


def date_checks(
    fragments: Sequence[Fragment],
    adopted: date,
    normative: bool,
    *,
    commune: bool = False,
    entered: date | None = None,
) -> Iterator[Point]:
    """Yield a point for each day of effect that is unclear, before the vote or too soon after.

    `entered` is the day of effect in the details, which the text need not state.
    """
    backdated = FORBIDDEN if commune and normative else "effect_before_vote"
    if entered and entered < adopted and backdated == FORBIDDEN:
        yield _point(FORBIDDEN, f"{entered:%d/%m/%Y}", adopted)
    main = main_date(fragments, adopted)
    for effective_date in effective_dates(fragments, adopted):
        in_force = effective_date.in_force or effective_date == main
        if effective_date.day is None:
            reason = "effect_unclear" if in_force else ""
        elif effective_date.day < adopted:
            reason = backdated
        else:
            reason = (
                "effect_soon"
                if normative and in_force and effective_date.day < adopted + NOTICE
                else ""
            )
        if reason:
            when = effective_date.period or (
                f"{effective_date.day:%d/%m/%Y}" if effective_date.day else ""
            )
            yield _point(reason, when, adopted, effective_date.key)


def replacement_checks(voted: VotedDraft, supplied: Sequence[Fragment]) -> Iterator[Point]:
    """Yield a point if a text that the office supplied differs from the voted draft."""
    old, new = (
        " ".join(fragment.text for fragment in side).split() for side in (voted.fragments, supplied)
    )
    if voted.version and not voted.reading and old != new:
        yield _point("replaced" if old else "voted_unread", "", voted.version)


def gap_checks(fragments: Sequence[Fragment]) -> Iterator[Point]:
    for fragment in fragments:
        if gaps := gaps_in(fragment.text):
            yield _point("gap", "; ".join(gaps), fragment.key, fragment.key)


def numbering_checks(fragments: Sequence[Fragment]) -> Iterator[Point]:
    """Yield a point for each article, clause or point that skips or repeats a number.

    Annexes are left out, because they number their parts in many ways.
    """
    for key, name in misnumbered([fragment for fragment in fragments if not fragment.annex]):
        yield _point("numbering", name, key, key)


def signer_checks(
    signer: Signer, unable: Container[str], *, is_substitute: bool
) -> Iterator[Point]:
    """Yield a point if the signer has left or cannot act, and one if they replace the chair."""
    if signer.person in unable:
        yield _point("signer", signer.name, signer.person)
    if is_substitute:
        yield _point(SUBSTITUTE, signer.name, (signer.person, signer.capacity))


def detail_checks(drafted: Details, paper: Details) -> Iterator[Point]:
    """Yield a point if the paper has another title than the draft, or lacks its recipients."""
    if drafted.title and drafted.title.casefold() != paper.title.casefold():
        yield _point("title", drafted.title, paper.title)
    wanted, listed = (split_recipients("\n".join(side.recipients)) for side in (drafted, paper))
    known = [keys_of(name) for name in listed]
    if missing := [name for name in wanted if keys_of(name) not in known]:
        yield _point("recipients", "; ".join(missing), None)


def _point(reason: str, text: str, compared: object, *keys: str) -> Point:
    """Return a point to confirm.

    Its id depends on the values, so a confirmation does not carry over to other values.
    """
    matter = Matter(
        id=PREFIX + fingerprint_of((reason, text, compared)), kind="check", text=text, why=reason
    )
    return Point(matter=matter, keys=list(keys), why=reason)
