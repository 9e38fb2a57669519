"""The paragraphs that say what became of a vote: halted, annulled, replaced or repeated.

They use no text blocks, so that an office cannot reword them away.

Where a function takes `paragraph`, that is the vote's own paragraph, which it copies with a new key
and text.
"""

from collections.abc import Iterable, Iterator
from operator import itemgetter

from msgspec.structs import replace

from hub.meeting.kinds import ResultStatus
from hub.record.vote_shapes import VoteRecord
from office.decisions.record.account import Account, Happening
from office.decisions.record.drafting.wording import (
    DraftParagraph,
    Wording,
    as_clause,
    join_clauses,
    sentence,
)

ANNULLED_AFTER = {
    "SittingOpened": "record.annulled",
    "SittingClosed": "record.annulled_after_sitting",
    "SessionClosed": "record.annulled_after_session",
}
AFTER_OUTAGE = {"VoteContinued": "record.continued", "VoteClosed": "record.closed_early"}
ENDS = frozenset({"ResultDeclared", "SheetDeclared", "VoteAnnulled", "BoxLost"})


def repeat_paragraphs(
    account: Account, wording: Wording, vote: VoteRecord, paragraph: DraftParagraph
) -> Iterator[DraftParagraph]:
    if earlier := _declaration_times(account, wording, vote.replaces):
        text = wording.word("record.repeats", when=earlier, reason=_reason(wording, [vote]))
    elif vote.repeat_reason:
        text = wording.word("record.repeated", reason=sentence(vote.repeat_reason))
    else:
        return
    yield replace(paragraph, key=f"repeat:{vote.id}", text=text)


def halt_paragraphs(
    account: Account, wording: Wording, vote: VoteRecord, paragraph: DraftParagraph
) -> Iterator[DraftParagraph]:
    """Yield a vote's halts, outages and changes of chair, and then who left or came."""
    steps = [account.by_number[number] for number in paragraph.events]
    incidents = [
        *_quorum_halts(wording, vote, steps, paragraph),
        *_outages(account, wording, steps, paragraph),
        *(
            (number, handover_paragraph(account, wording, number))
            for number in handovers_during(account, steps)
        ),
    ]
    for number, incident in sorted(incidents, key=itemgetter(0)):
        # The first event places a paragraph, so these keep the vote's and stand before its result.
        yield replace(
            incident, events=tuple(sorted({*paragraph.events, number})), item=paragraph.item
        )
    if (turnover := account.turnovers.get(vote.id)) and (turnover.left or turnover.came):
        counts = {"record.voters_left": turnover.left, "record.voters_came": turnover.came}
        changes = join_clauses(
            wording.word(key, count=count) for key, count in counts.items() if count
        )
        text = wording.word("record.turnover", changes=changes)
        if vote.declared_at:
            text += f" {wording.word('record.counted_at_opening')}"
        yield replace(paragraph, key=f"turnover:{vote.id}", text=text)


def _quorum_halts(
    wording: Wording, vote: VoteRecord, steps: list[Happening], paragraph: DraftParagraph
) -> Iterator[tuple[int, DraftParagraph]]:
    """Yield a paragraph for each time that a vote lost its quorum, with that event's number."""
    event_by_time = {step.at: step.number for step in steps if step.name == "QuorumLost"}
    for place, halt in enumerate(vote.halts):
        figures = {"present": halt.present, "needed": halt.needed}
        sentences = [wording.word("record.halted", hour=wording.hour(halt.at), **figures)]
        if halt.remedy:
            sentences.append(wording.word(f"record.remedy_{halt.remedy}"))
        if halt.continued_at:
            sentences.append(wording.word("record.continued", hour=wording.hour(halt.continued_at)))
        if halt.at in event_by_time:
            yield (
                event_by_time[halt.at],
                replace(paragraph, key=f"halt:{vote.id}:{place}", text=" ".join(sentences)),
            )


def _outages(
    account: Account, wording: Wording, steps: list[Happening], paragraph: DraftParagraph
) -> Iterator[tuple[int, DraftParagraph]]:
    """Yield a paragraph for each server failure during a vote, with that event's number."""
    for place, step in enumerate(steps):
        if since := account.outages.get(step.number):
            sentences = [wording.word("record.interrupted", hour=wording.hour(since))]
            if end := next((later for later in steps[place:] if later.name in AFTER_OUTAGE), None):
                sentences.append(wording.word(AFTER_OUTAGE[end.name], hour=wording.hour(end.at)))
            yield (
                step.number,
                replace(paragraph, key=f"outage:{step.number}", text=" ".join(sentences)),
            )


def handovers_during(account: Account, steps: list[Happening]) -> list[int]:
    """Return the changes in the chair between a vote's opening and its result or annulment."""
    opened = next((step.number for step in steps if step.name == "VoteOpened"), None)
    ended = next((step.number for step in steps if step.name in ENDS), None)
    if opened is None or ended is None:
        return []
    return [number for number in visible_handovers(account) if opened < number < ended]


def visible_handovers(account: Account) -> list[int]:
    """Return the events of the changes in the chair, except those during a secret item."""
    steps = filter(None, map(account.by_number.get, account.handovers))
    return [step.number for step in steps if step.item not in account.secret]


def handover_paragraph(account: Account, wording: Wording, number: int) -> DraftParagraph:
    """Return the paragraph that says who presides from an event on."""
    step = account.by_number[number]
    name = account.polite_name(account.handovers[number], wording.language)
    text = wording.block("handed_over", name=name, hour=wording.hour(step.at))
    return DraftParagraph(key=f"chair:{number}", text=text, events=(number,), item=step.item)


def with_status(words: str, vote: VoteRecord, language: str) -> str:
    """Add a note to a vote's title or outcome if its result is no longer valid."""
    if vote.status in (None, ResultStatus.STANDS):
        return words
    return f"{words} ({Wording(language).word(f'record.status_{vote.status}')})"


def status_note(account: Account, wording: Wording, vote: VoteRecord) -> str:
    """Return why a declared result is no longer valid, in whole or in part; else nothing."""
    if vote.status is ResultStatus.ANNULLED:
        return wording.word("record.result_annulled", reason=sentence(vote.reason or "…"))
    if vote.status not in (ResultStatus.REPLACED, ResultStatus.PARTLY_REPLACED):
        return ""
    text = wording.word(f"record.result_{vote.status}")
    later = [account.votes[value] for value in vote.replaced_by if value in account.votes]
    if not later:  # in a closed sitting
        return text
    titles = join_clauses(f"“{as_clause(entry.title)}”" for entry in later)
    when, reason = _declaration_times(account, wording, vote.replaced_by), _reason(wording, later)
    return f"{text} {wording.word('record.replaced_by', titles=titles, when=when, reason=reason)}"


def annulment_paragraphs(
    account: Account, wording: Wording, vote: VoteRecord, paragraph: DraftParagraph
) -> Iterator[DraftParagraph]:
    """Yield the paragraph that records the annulment of a declared result.

    It stands where the annulment happened, which may be a day later.
    """
    events = tuple(
        event for event in paragraph.events if account.by_number[event].name == "VoteAnnulled"
    )
    if not (events and vote.declared_at and vote.annulled_at):
        return
    text = wording.word(
        _annulment_key(account, events[0]),
        day=wording.day(vote.annulled_at),
        hour=wording.hour(vote.annulled_at),
        title=as_clause(vote.title),
        when=_declaration_times(account, wording, [vote.id]),
        reason=sentence(vote.reason),
    )
    if earlier := _declaration_times(account, wording, account.restored.get(vote.id, ())):
        text += f" {wording.word('record.stands_again', when=earlier)}"
    yield replace(paragraph, key=f"annulled:{vote.id}", text=text, events=events)


def _annulment_key(account: Account, event: int) -> str:
    """Return the catalogue key for an annulment during a sitting, after it or after the session."""
    before = (
        happening.name for happening in reversed(account.happenings) if happening.number < event
    )
    return next(ANNULLED_AFTER[name] for name in before if name in ANNULLED_AFTER)


def _declaration_times(account: Account, wording: Wording, votes: Iterable[str]) -> str:
    moments = (account.votes[vote].declared_at for vote in votes if vote in account.votes)
    return join_clauses(f"{wording.hour(at)}, {wording.day(at)}" for at in moments if at)


def _reason(wording: Wording, repeats: Iterable[VoteRecord]) -> str:
    reasons = join_clauses(as_clause(vote.repeat_reason) for vote in repeats)
    return sentence(reasons or wording.word("record.no_reason"))
