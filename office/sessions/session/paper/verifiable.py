"""What papers say of a verifiable vote, so that all of them say it in the same words.

In a verifiable vote, tablets encrypt the secret ballots and anybody can recount them. The box is
its electronic ballot box, which trustees open with their keys; a sealing is one set of such keys. A
tracker is the code by which a voter finds their ballot.
"""

from collections.abc import Callable, Iterator
from itertools import zip_longest

from hub.catalogue import text
from hub.meeting.sitting.namesakes import told_apart
from hub.meeting.state.meeting import Meeting
from hub.meeting.state.vote_state import Vote
from hub.meeting.verifiable.hashes import grouped
from hub.record.box_export import BoxRecord, box_record
from office.text.official.document import Block, Paragraph, Style, Table, fact_paragraphs

COLUMNS = 2  # in the larger type of an annex, three would break each tracker


def notice(language: str) -> str:
    """Return the sentences that mark a vote as verifiable and its method as unreviewed."""
    return f"{text(language, 'words.verifiable')}. {text(language, 'words.unreviewed')}"


def brief(box: BoxRecord, language: str) -> str:
    """Return the short note that stands beside a declared result, in public papers too."""
    sentences = [notice(language)]
    sentences += [text(language, "boxed.unissued_are", count=box.unissued)] if box.unissued else []
    return " ".join((*sentences, text(language, "boxed.code_is", code=grouped(box.code or ""))))


def facts(box: BoxRecord, name: Callable[[str], str], language: str) -> Iterator[tuple[str, str]]:
    """Yield the label and value of each fact known about a box, such as its keys' holders."""
    without = ", ".join(map(name, box.without_ballot))
    objections = "; ".join(
        f"{name(objection.member)} ({text(language, f'words.objection.{objection.objection}')})"
        for objection in box.objections
    )
    rows = {
        "holders": ", ".join(map(name, box.holders)),
        "threshold": f"{box.threshold}/{len(box.holders)}",
        "fingerprint": grouped(box.fingerprint),
        "unissued": without and f"{box.unissued} ({without})",
        "exchanged": str(box.exchanged),
        "code": grouped(box.code or ""),
        "opened_by": ", ".join(map(name, box.opened_by)),
        "objections": objections or text(language, "boxed.none"),
    }
    return (
        (text(language, f"boxed.fact_{key}"), content) for key, content in rows.items() if content
    )


def form_blocks(vote: Vote | None, language: str) -> tuple[Block, ...]:
    return (Paragraph(notice(language)),) if vote and vote.verifiable else ()


def box_blocks(meeting: Meeting, vote: Vote | None, language: str) -> tuple[Block, ...]:
    """Return the counting record's part on the box, or nothing if the vote has no such box.

    It is annexed to minutes that may be published, so it leaves out the box's `election` value,
    with which anybody could open the address of the ballots.
    """
    if vote is None or (box := box_record(vote)) is None:
        return ()
    people = told_apart(meeting)
    rows = [*facts(box, lambda who: people[who].name, language)]
    if wiped := ", ".join(people[who].name for who in _wiped(meeting, vote)):
        rows.append((text(language, "boxed.fact_wiped"), wiped))
    head = Paragraph(text(language, "boxed.heading"), Style.HEADING)
    return (head, *fact_paragraphs(rows), *_trackers(box.trackers, language))


def _wiped(meeting: Meeting, vote: Vote) -> list[str]:
    """Return the trustees whose keys for this vote were wiped.

    The meeting knows only its newest sealing. The session's minutes report on all of them.
    """
    sealing = meeting.sealing
    if not (sealing and vote.box and sealing.id == vote.box.sealing.id):
        return []
    return [who for who, trustee in sealing.trustees.items() if trustee.wiped]


def _trackers(trackers: tuple[str, ...], language: str) -> tuple[Block, ...]:
    if not trackers:
        return ()
    columns = (map(grouped, trackers[first::COLUMNS]) for first in range(COLUMNS))
    rows = tuple(zip_longest(*columns, fillvalue=""))
    grid = Table((text(language, "boxed.tracker"),) * COLUMNS, rows, (82.0,) * COLUMNS)
    return Paragraph(text(language, "boxed.trackers", count=len(trackers)), Style.HEADING), grid
