"""The lines of amendments and votes: counts, percentages and what came of them."""

from __future__ import annotations

from collections import defaultdict
from typing import TYPE_CHECKING

from msgspec.structs import replace

from hub.meeting.kinds import Outcome, VoteStage
from hub.meeting.rules.thresholds import percent as share
from hub.meeting.votes.votes import OVER
from office.kit.rendering import percent
from office.record.drafting.boxes import box_lines
from office.record.drafting.lines import Line, listed, sentence, unstopped

if TYPE_CHECKING:
    from collections.abc import Iterator

    from hub.record.sheet_export import SheetRecord
    from hub.record.vote_shapes import FrozenRecord, TallyRecord, VoteRecord
    from office.record.account import Account, Happening
    from office.record.drafting.lines import Wording


def lines(account: Account, wording: Wording) -> Iterator[Line]:
    steps: dict[str, list[Happening]] = defaultdict(list)
    for one in account.happenings:
        steps[one.vote].append(one)
    for amendment in account.amendments:
        block = "amendment_withdrawn" if amendment.outcome is Outcome.WITHDRAWN else "amendment"
        place = f" ({unstopped(amendment.place)})" if amendment.place else ""
        text = wording.block(
            block, who=amendment.proposer, place=place, words=sentence(amendment.text)
        )
        key = f"amendment:{amendment.id}"
        yield Line(key=key, text=text, events=(int(amendment.id),), item=amendment.item)
    for vote in account.export.votes:
        own = [one for one in steps[vote.id] if one.name != "VotePrepared"]
        opened = next(one for one in own if one.name == "VoteOpened")
        events = tuple(one.number for one in own if one.number >= opened.number)
        line = Line(key=f"vote:{vote.id}", text="", events=events, item=opened.item, figures=True)
        yield from vote_lines(account, wording, vote, line)
        if vote.stage in OVER:
            yield from box_lines(account, wording, vote, line)


def vote_lines(account: Account, wording: Wording, vote: VoteRecord, line: Line) -> Iterator[Line]:
    """Word one vote. No count stands in the minutes before the chair has declared it."""
    named = {
        "title": unstopped(vote.title),
        "hour": wording.hour(vote.opened_at or vote.prepared_at),
        "form": wording.word("record.form_verifiable" if vote.box else f"record.form_{vote.form}"),
    }
    if vote.stage is VoteStage.ANNULLED:
        text = wording.block("vote_annulled", reason=sentence(vote.reason or "…"), **named)
        yield replace(line, text=text)
    elif vote.stage is VoteStage.DECLARED and vote.frozen:
        frozen = {"present": vote.frozen.present, "total": vote.frozen.total}
        item = account.items.get(line.item)
        block = "vote_on_item" if item and item.title == vote.title else "vote"
        yield replace(line, text=wording.block(block, **named, **frozen))
        yield from _result(account, wording, vote, vote.frozen, line)


def _result(
    account: Account, wording: Wording, vote: VoteRecord, frozen: FrozenRecord, line: Line
) -> Iterator[Line]:
    if vote.sheet:
        for place, text in enumerate(_sheet(wording, vote.sheet)):
            yield replace(line, key=f"sheet:{vote.id}:{place}", text=text)
    elif vote.tally and vote.result:
        verdict = wording.block("adopted" if vote.result.passed else "rejected")
        counts = _counts(wording, vote, vote.tally, frozen)
        rule = {"needed": vote.result.needed, "rule": vote.rule.citation or vote.rule.name}
        text = wording.block("result", counts=counts, verdict=verdict, **rule)
        yield replace(line, key=f"result:{vote.id}", text=text, bold=(verdict,))
        items = [account.items[one.item] for one in account.decisions if one.vote == vote.id]
        if [one.id for one in items] not in ([], [line.item]):
            titles = listed(f"{account.places[one.id]}. {unstopped(one.title)}" for one in items)
            yield replace(line, key=f"list:{vote.id}", text=wording.block("decides", items=titles))


def _counts(wording: Wording, vote: VoteRecord, tally: TallyRecord, frozen: FrozenRecord) -> str:
    shares = {
        "of_total": percent(share(tally.in_favour, frozen.total)),
        "of_present": percent(share(tally.in_favour, frozen.present)),
    }
    always = {"in_favour": tally.in_favour, "against": tally.against, "abstain": tally.abstain}
    if_any = {"not_voted": vote.silent, "unissued": vote.unissued, "invalid": tally.invalid}
    counts = always | {name: count for name, count in if_any.items() if count}
    return listed(wording.block(f"count_{name}", count=counts[name], **shares) for name in counts)


def _sheet(wording: Wording, sheet: SheetRecord) -> Iterator[str]:
    papers = {name: getattr(sheet, name) for name in ("issued", "returned", "valid", "invalid")}
    base = wording.word(f"record.base_{sheet.percent_base}", count=sheet.percent_of)
    yield wording.block("sheet", base=base, **papers)
    posts = {part.id: part.name for part in sheet.parts}
    for one in sheet.lines:
        shares = one.percent or {}
        counts = listed(
            wording.block(
                "sheet_count",
                mark=wording.word(f"ballots.mark.{mark}").lower(),
                count=count,
                share=percent(shares.get(mark, 0)),
            )
            for mark, count in (one.counts or {}).items()
        )
        name = ", ".join(filter(None, (one.name, posts.get(one.part) or one.posts)))
        told = one.outcome not in (None, "none")
        outcome = f"{wording.word(f'ballots.outcome.{one.outcome}')}." if told else ""
        yield wording.block("sheet_line", name=name, counts=counts, outcome=outcome).strip()
