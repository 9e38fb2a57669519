"""The paragraphs of amendments and votes: counts, percentages and what came of them.

`frozen` has the numbers of delegates as they were fixed when the vote opened.
"""

from collections.abc import Iterator

from msgspec.structs import replace

from hub.meeting.kinds import Outcome, ResultStatus, VoteStage
from hub.meeting.rules.thresholds import percent as share
from hub.meeting.votes.votes import OVER
from hub.record.vote_shapes import FrozenRecord, TallyRecord, VoteRecord
from office.decisions.record.account import Account
from office.decisions.record.drafting.boxes import box_paragraphs
from office.decisions.record.drafting.repeats import (
    annulment_paragraphs,
    halt_paragraphs,
    repeat_paragraphs,
    status_note,
)
from office.decisions.record.drafting.sheets import count_texts, list_paragraphs
from office.decisions.record.drafting.wording import (
    DraftParagraph,
    Wording,
    as_clause,
    join_clauses,
    sentence,
)
from office.kit.rendering import format_percent
from office.kit.text import capfirst
from office.text.official.citations import format_citation


def paragraphs(account: Account, wording: Wording) -> Iterator[DraftParagraph]:
    for amendment in account.amendments:
        block = "amendment_withdrawn" if amendment.outcome is Outcome.WITHDRAWN else "amendment"
        place = f" ({as_clause(amendment.place)})" if amendment.place else ""
        text = wording.block(
            block, who=amendment.proposer, place=place, words=sentence(amendment.text)
        )
        key = f"amendment:{amendment.id}"
        yield DraftParagraph(key=key, text=text, events=(int(amendment.id),), item=amendment.item)
    for vote in account.export.votes:
        steps = [entry for entry in account.steps_of[vote.id] if entry.name != "VotePrepared"]
        opened = next(entry for entry in steps if entry.name == "VoteOpened")
        events = tuple(entry.number for entry in steps if entry.number >= opened.number)
        paragraph = DraftParagraph(
            key=f"vote:{vote.id}", text="", events=events, item=opened.item, figures=True
        )
        yield from vote_paragraphs(account, wording, vote, paragraph)
        if vote.stage in OVER:
            yield from box_paragraphs(account, wording, vote, paragraph)
            yield from annulment_paragraphs(account, wording, vote, paragraph)


def vote_paragraphs(
    account: Account, wording: Wording, vote: VoteRecord, paragraph: DraftParagraph
) -> Iterator[DraftParagraph]:
    """Yield the paragraphs of one declared or annulled vote, as copies of `paragraph`.

    No count stands in the minutes before the chair has declared it.
    """
    title = account.sheets[wording.language][vote.id].title if vote.sheet else vote.title
    named = {
        "title": as_clause(title),
        "hour": wording.hour(vote.opened_at or vote.prepared_at),
        "form": wording.word("record.form_verifiable" if vote.box else f"record.form_{vote.form}"),
    }
    if vote.stage is VoteStage.ANNULLED:
        reason = wording.word("record.box_lost") if vote.box_lost else vote.reason
        text = wording.block("vote_annulled", reason=sentence(reason or "…"), **named)
        yield replace(paragraph, text=text)
    elif vote.stage is VoteStage.DECLARED and vote.frozen:
        frozen = {"present": vote.frozen.present, "total": vote.frozen.total}
        item = account.items.get(paragraph.item)
        block = "vote_on_item" if item and item.title == title else "vote"
        yield replace(paragraph, text=wording.block(block, **named, **frozen))
    else:
        return
    yield from repeat_paragraphs(account, wording, vote, paragraph)
    if versions := join_clauses(_versions(account, wording, vote)):
        text = wording.word("record.voted_texts", texts=versions)
        yield replace(paragraph, key=f"version:{vote.id}", text=text)
    if amended := join_clauses(_amendments(account, wording, vote)):
        text = wording.word("record.voted_amendments", amendments=amended)
        yield replace(paragraph, key=f"amended:{vote.id}", text=text)
    yield from halt_paragraphs(account, wording, vote, paragraph)
    if vote.declared_at and vote.frozen:
        yield from _result(account, wording, vote, vote.frozen, paragraph)
    else:
        yield replace(
            paragraph, key=f"undeclared:{vote.id}", text=wording.word("record.undeclared")
        )
    yield from list_paragraphs(account, wording, vote, paragraph)
    if posts := account.unconfirmed.get(vote.id):
        text = wording.word("record.unconfirmed_election", posts=", ".join(posts))
        yield replace(paragraph, key=f"unconfirmed:{vote.id}", text=text)
    if vote.stage is VoteStage.DECLARED and (note := status_note(account, wording, vote)):
        yield replace(
            paragraph, key=f"replaced:{vote.id}", text=note, bold=(note.partition(". ")[0],)
        )


def _versions(account: Account, wording: Wording, vote: VoteRecord) -> Iterator[str]:
    for text in vote.texts:
        hidden = text.restricted and text.annex  # the minutes go to people who may not know of it
        if text.item in account.items and text.item not in account.secret and not hidden:
            key = "record.voted_annex" if text.annex else "record.voted_draft"
            yield wording.word(key, number=text.number, place=account.places[text.item])


def _amendments(account: Account, wording: Wording, vote: VoteRecord) -> Iterator[str]:
    proposed = {amendment.id: amendment for amendment in account.amendments}
    for amendment in (proposed[key] for key in account.amended.get(vote.id, ())):
        place = f" ({as_clause(amendment.place)})" if amendment.place else ""
        words = {"who": amendment.proposer, "place": place, "words": as_clause(amendment.text)}
        yield wording.word("record.voted_amendment", **words)


def _result(
    account: Account,
    wording: Wording,
    vote: VoteRecord,
    frozen: FrozenRecord,
    paragraph: DraftParagraph,
) -> Iterator[DraftParagraph]:
    """Yield a declared vote's counts and verdict, and the items that it decides."""
    if vote.stage is VoteStage.ANNULLED and (vote.sheet or not vote.tally):
        text = wording.word("record.secret_annulled", hour=wording.hour(vote.declared_at or ""))
        yield replace(paragraph, key=f"result:{vote.id}", text=text)
    elif vote.sheet:
        words = account.sheets[wording.language][vote.id]
        for place, text in enumerate(count_texts(wording, vote.sheet, words)):
            yield replace(paragraph, key=f"sheet:{vote.id}:{place}", text=text)
        if unreached := unreached_clauses(wording, vote):
            yield replace(paragraph, key=f"unreached:{vote.id}", text=sentence(capfirst(unreached)))
    elif vote.tally and vote.result:
        verdict = wording.block("adopted" if vote.result.passed else "rejected")
        if vote.status in (ResultStatus.ANNULLED, ResultStatus.REPLACED):
            outcome = wording.word("record.passed" if vote.result.passed else "record.failed")
            hour = wording.hour(vote.declared_at or "")
            verdict = wording.word(
                f"record.declared_then_{vote.status}", outcome=outcome, hour=hour
            )
        counts = _counts(wording, vote, vote.tally, frozen)
        law = format_citation(vote.rule.citation, wording.language)
        rule = {"needed": vote.result.needed, "rule": law or vote.rule.name}
        text = wording.block("result", counts=counts, verdict=verdict, **rule)
        yield replace(paragraph, key=f"result:{vote.id}", text=text, bold=(verdict,))
        items = [account.items[item] for item in account.voted_items.get(vote.id, ())]
        if [item.id for item in items] not in ([], [paragraph.item]):
            titles = join_clauses(
                f"{account.places[item.id]}. {as_clause(item.title)}" for item in items
            )
            if vote.status in (None, ResultStatus.STANDS):
                text = wording.block("decides", items=titles)
            else:
                text = wording.word("record.voted_list", items=titles)
            yield replace(paragraph, key=f"list:{vote.id}", text=text)


def _counts(wording: Wording, vote: VoteRecord, tally: TallyRecord, frozen: FrozenRecord) -> str:
    """Return a vote's counts in words. Those beyond the three choices appear only if not zero."""
    shares = {
        "of_total": format_percent(share(tally.in_favour, frozen.total)),
        "of_present": format_percent(share(tally.in_favour, frozen.present)),
    }
    always = {"in_favour": tally.in_favour, "against": tally.against, "abstain": tally.abstain}
    if_any = {"not_voted": vote.silent, **{why.value: n for why, n in vote.unreached.items()}}
    if_any |= {"unissued": vote.unissued, "invalid": tally.invalid}
    counts = always | {name: count for name, count in if_any.items() if count}
    return join_clauses(
        wording.block(f"count_{name}", count=counts[name], **shares) for name in counts
    )


def unreached_clauses(wording: Wording, vote: VoteRecord) -> str:
    """Return how many could not be reached, for each reason; empty if all were."""
    return join_clauses(wording.block(f"count_{why}", count=n) for why, n in vote.unreached.items())
