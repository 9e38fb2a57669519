"""The paragraphs of elections and other ballots on persons: the adopted list, and the counts."""

from collections.abc import Iterator

from msgspec.structs import replace

from hub.meeting.state.election_state import Nomination
from hub.record.sheet_export import SheetRecord
from hub.record.vote_shapes import VoteRecord
from office.decisions.record.account import Account, Nominee, SheetWords
from office.decisions.record.drafting.wording import (
    DraftParagraph,
    Wording,
    as_clause,
    join_clauses,
)
from office.kit.rendering import format_percent
from office.sessions.session.paper.sheet_minutes import person_words


def list_paragraphs(
    account: Account, wording: Wording, vote: VoteRecord, paragraph: DraftParagraph
) -> Iterator[DraftParagraph]:
    """Yield the paragraphs that name the candidates on an adopted list, and who nominated each."""
    nominees = account.nominees.get(vote.id, ())
    if nominees:
        yield replace(paragraph, key=f"candidates:{vote.id}", text=wording.block("candidates"))
    for nominee in nominees:
        who = person_words(nominee.name, nominee.posts, nominee.post, wording.language)
        how = _nomination(account, wording, nominee)
        text = wording.block("candidate", name=who, how=how and f" ({how})")
        yield replace(paragraph, key=f"candidate:{nominee.id}", text=text)


def _nomination(account: Account, wording: Wording, nominee: Nominee) -> str:
    """Return how a candidate was nominated, in words; nothing if that may not be disclosed."""
    if nominee.how is None or not (nominee.by or nominee.how is Nomination.SELF):
        return ""
    by = as_clause(account.distinct_name(nominee.by))
    return wording.word(f"record.nominated_{nominee.how}", by=by)


def count_texts(wording: Wording, sheet: SheetRecord, words: SheetWords) -> Iterator[str]:
    papers = {name: getattr(sheet, name) for name in ("issued", "returned", "valid", "invalid")}
    base = wording.word(f"record.base_{sheet.percent_base}", count=sheet.percent_of)
    yield wording.block("sheet", base=base, **papers)
    for line, name, outcome in zip(sheet.lines, words.people, words.outcomes, strict=True):
        shares = line.percent or {}
        counts = join_clauses(
            wording.block(
                "sheet_count",
                mark=wording.word(f"ballots.mark.{mark}").lower(),
                count=count,
                share=format_percent(shares.get(mark, 0)),
            )
            for mark, count in (line.counts or {}).items()
        )
        ending = outcome and f"{outcome}."
        yield wording.block("sheet_line", name=name, counts=counts, outcome=ending).strip()
    for post, vacancy in words.vacant:
        yield f"{post}: {vacancy}."
