"""The counting committee's record of each secret ballot."""

from collections.abc import Iterator

from hub.meeting.rules.thresholds import percent as share
from hub.record.sheet_export import SheetRecord
from hub.record.vote_shapes import VoteRecord
from office.decisions.record.account import Counted
from office.decisions.record.annexes.contents import (
    AnnexContents,
    AnnexContext,
    Content,
    Section,
    TableRow,
)
from office.decisions.record.annexes.votes import box_notes, noted_title, totals_of
from office.decisions.record.drafting.repeats import with_status
from office.kit.rendering import format_percent
from office.text.official.document import Paragraph, Style


def counting(context: AnnexContext) -> AnnexContents | None:
    records = context.account.counted.get(context.language, {})
    if not records:
        return None
    ballots = [context.account.votes[value] for value in records]
    sections = tuple(
        Section(
            with_status(vote.title, vote, context.language),
            tuple(map(_for_annex, records[vote.id])),
        )
        for vote in ballots
    )
    rows = (row for vote in ballots for row in _counts(context, vote))
    data = context.data("kiem-phieu", "counts", "matter name choice ballots percent outcome", rows)
    lines = (row for vote in ballots for row in _public(context, vote))
    table = context.table("person_or_matter ballots outcome", lines, (65, 70, 30))
    press = (table, *box_notes(context, ballots))
    return AnnexContents(
        "counting", "kiem-phieu", context.translate("annexes.counting"), sections, (data,), press
    )


def _for_annex(block: Counted) -> Content:
    if isinstance(block, Paragraph) and block.style is Style.HEADING:
        return Paragraph(block.text, bold=(block.text,))
    return block


def _counts(context: AnnexContext, vote: VoteRecord) -> Iterator[TableRow]:
    if vote.sheet:
        yield from ((noted_title(context, vote), *row) for row in _sheet(context, vote.sheet))
    elif vote.frozen and vote.tally:
        *counts, _, outcome = totals_of(context, vote)
        for choice, count in zip(context.heads("for against abstain"), counts, strict=True):
            yield (
                noted_title(context, vote),
                "",
                choice,
                count,
                format_percent(share(int(count), vote.frozen.total)),
                outcome,
            )


def _sheet(context: AnnexContext, sheet: SheetRecord) -> Iterator[TableRow]:
    posts = {part.id: part.name for part in sheet.parts}
    for line in sheet.lines:
        name = ", ".join(filter(None, (line.name, posts.get(line.part) or line.posts)))
        ended = line.outcome not in (None, "none")
        outcome = context.translate(f"ballots.outcome.{line.outcome}") if ended else ""
        for mark, count in (line.counts or {}).items():
            part = format_percent((line.percent or {}).get(mark, 0))
            yield (name, context.translate(f"ballots.mark.{mark}"), count, part, outcome)


def _public(context: AnnexContext, vote: VoteRecord) -> Iterator[TableRow]:
    lines: dict[tuple[str, str], list[str]] = {}
    for _, name, choice, count, part, outcome in _counts(context, vote):
        lines.setdefault((str(name or vote.title), str(outcome)), []).append(
            f"{choice}: {count} ({part})"
        )
    if vote.sheet:
        yield (with_status(vote.title, vote, context.language).upper(), "", "")
    # A long table is cut to one page, so whoever has an outcome comes first.
    for (name, outcome), counts in sorted(lines.items(), key=lambda line: not line[0][1]):
        yield name, "; ".join(counts), outcome
