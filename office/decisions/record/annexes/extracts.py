"""The extract of a decision: the minutes' own words on one item and its vote, and no others."""

from collections.abc import Iterator, Sequence
from itertools import groupby
from typing import NamedTuple

from msgspec.structs import replace
from sqlalchemy import Connection, select

from hub.catalogue import text
from office.decisions.record.account import Account, Decision
from office.decisions.record.annexes.files import sheet_of
from office.decisions.record.drafting.wording import DraftParagraph, as_clause
from office.papers.outgoing.operations import State
from office.papers.outgoing.store import list_papers
from office.papers.outgoing.tables import OutgoingPaper, outgoing, signers
from office.papers.paperwork.signers import Places, choose_signers, extract_signers
from office.text.official.document import Official, Paragraph, Signer, Style
from office.text.official.texts import dated

SETTING = ("opening", "venue", "presidium", "secretaries")
GAP = Paragraph("[…]")
SUBJECT = "extract:"


class IssuedMinutes(NamedTuple):
    """The issued minutes, if there are any, with their corrections' numbers and their signers."""

    paper: OutgoingPaper | None = None
    corrections: tuple[str, ...] = ()
    signers: tuple[Signer, ...] = ()


def load_issued_minutes(connection: Connection, session: int) -> IssuedMinutes:
    """Load a session's issued minutes. `paper` is None if there are none."""
    subject = f"minutes:{session}"
    papers = list_papers(
        connection, outgoing.c.session == session, outgoing.c.state == State.ISSUED
    )
    paper = next((row for row in papers if row.subject == subject), None)
    if paper is None:
        return IssuedMinutes()
    later = (row for row in papers if row.id > paper.id)
    corrections = (
        row.notation for row in later if row.subject.startswith(f"{subject}:correction:")
    )
    query = select(*signers.c["field", "capacity", "name", "person"]).filter_by(outgoing=paper.id)
    signed = (Signer(*row) for row in connection.execute(query.order_by(signers.c.id)))
    return IssuedMinutes(paper, tuple(corrections), tuple(signed))


def subject_of(source: IssuedMinutes, decision: Decision) -> str:
    """Return the subject of an extract's outgoing paper. It changes with each correction."""
    paper = source.paper
    assert paper is not None, "only issued minutes have true extracts"
    edition = "+".join((str(paper.id), *source.corrections))
    return f"{SUBJECT}{paper.session}:{decision.item}:{decision.vote}:{edition}"


def decision_in(subject: str) -> tuple[str, str]:
    """Return the item and the vote that an extract's subject names."""
    item, vote, _ = subject.split(":", 2)[2].rsplit(":", 2)
    return item, vote


def file_name(account: Account, decision: Decision) -> str:
    return f"trich-bien-ban-{account.places[decision.item]}-{decision.vote}"


def extract_of(
    account: Account,
    decision: Decision,
    paragraphs: Sequence[DraftParagraph],
    source: IssuedMinutes,
    language: str,
) -> Official:
    """Return the extract of a decision. `paragraphs` are the minutes with their manual edits."""
    blocks = (
        _opening(account, decision, source, language),
        *_quoted(account, decision, paragraphs),
    )
    if any(paragraph.key == f"list:{decision.vote}" for paragraph in paragraphs):
        listed = text(language, "annexes.extract_listed", place=account.places[decision.item])
        blocks += (Paragraph(listed, Style.BASIS),)
    paper = sheet_of(account, language, text(language, "annexes.extract_kind"), blocks)
    paper = replace(paper, signers=choose_signers(places_of(account, source, language), {}))
    if source.paper is None:
        marks = text(language, "minutes.mark_draft"), paper.mark
        return replace(paper, mark=" · ".join(filter(None, marks)))
    named = _number_and_day(source.paper, language)
    title = text(language, "annexes.extract_title", session=paper.title, **named)
    if names := "; ".join(
        f"{signer.capacity.capitalize()}: {signer.name}" for signer in source.signers
    ):
        blocks += (Paragraph(text(language, "annexes.extract_signed", names=names), Style.BASIS),)
    return replace(paper, kind=text(language, "annexes.extract_true"), title=title, blocks=blocks)


def places_of(account: Account, source: IssuedMinutes, language: str) -> Places:
    """Return the people who may sign an extract, by signature field."""
    return extract_signers(account.export, {signer.person for signer in source.signers}, language)


def _number_and_day(minutes: OutgoingPaper, language: str) -> dict[str, str]:
    assert minutes.day is not None, "issued minutes have their day"
    return {"number": minutes.notation, "day": dated(minutes.day, language)}


def _opening(
    account: Account, decision: Decision, source: IssuedMinutes, language: str
) -> Paragraph:
    title = as_clause(account.items[decision.item].title)
    item = {"place": account.places[decision.item], "title": title}
    if source.paper is None:
        return Paragraph(text(language, "annexes.extract_from_draft", **item), Style.BASIS)
    named = _number_and_day(source.paper, language)
    words = text(language, "annexes.extract_from", **named, **item)
    if numbers := ", ".join(source.corrections):
        words += " " + text(language, "annexes.extract_corrected", numbers=numbers)
    return Paragraph(words, Style.BASIS)


def _quoted(
    account: Account, decision: Decision, paragraphs: Sequence[DraftParagraph]
) -> Iterator[Paragraph]:
    """Yield the minutes' paragraphs on a decision and its sittings, with a gap mark between runs.

    The paragraph that lists what else a vote decided is left out: it belongs to other dossiers.
    """
    steps = [happening for happening in account.happenings if decision.vote == happening.vote]
    held = {step.sitting for step in steps if step.name == "VoteOpened"}
    held |= {
        happening.sitting
        for happening in account.happenings
        if (happening.item, happening.name) == (decision.item, "ItemStarted")
    }
    keys = {
        *SETTING,
        *(f"{kind}:{decision.vote}" for kind in ("vote", "repeat", "version", "result")),
    }
    keys |= {f"{kind}:{sitting}" for kind in ("sitting", "opened", "quorum") for sitting in held}
    numbered = f"sheet:{decision.vote}:", f"halt:{decision.vote}:"

    def belongs(paragraph: DraftParagraph) -> bool:
        is_of_item = paragraph.item == decision.item and not paragraph.key.startswith("list:")
        return is_of_item or paragraph.key in keys or paragraph.key.startswith(numbered)

    written = (paragraph for paragraph in paragraphs if paragraph.text)
    for place, (quoted, run) in enumerate(groupby(written, belongs)):
        if quoted:
            yield from (replace(paragraph.block, key="") for paragraph in run)
        elif place:
            yield GAP
