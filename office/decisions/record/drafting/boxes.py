"""The paragraphs about verifiable votes: each box, broken sealings, and what became of the keys."""

from collections.abc import Iterator
from itertools import groupby

from msgspec.structs import replace

from hub.record.shapes import ActRecord
from hub.record.vote_shapes import VoteRecord
from office.decisions.record.account import Account
from office.decisions.record.drafting.wording import DraftParagraph, Wording
from office.sessions.session.paper.verifiable import facts

WORDS = {
    "SealingBegun": "boxed.begun",
    "SealingRejected": "boxed.broken",
    "KeysDischarged": "boxed.discharged",
    "KeyWiped": "boxed.wiped",
}


def box_paragraphs(
    account: Account, wording: Wording, vote: VoteRecord, paragraph: DraftParagraph
) -> Iterator[DraftParagraph]:
    """Yield the paragraph that describes a verifiable vote's ballot box.

    It uses no text blocks, so that an office cannot reword the notice or an objection away.
    """
    if vote.box is None:
        return
    sentences = [wording.word("words.unreviewed")]
    if not (vote.sheet and vote.sheet.issued):  # a counted sheet has a paragraph that says so
        sentences.append(wording.word("boxed.papers", issued=vote.box.issued, returned=vote.given))
    sentences += [
        f"{what}: {value}." for what, value in facts(vote.box, account.name_of, wording.language)
    ]
    yield replace(paragraph, key=f"box:{vote.id}", text=" ".join(sentences))


def paragraphs(account: Account, wording: Wording) -> Iterator[DraftParagraph]:
    """Yield the paragraphs about sealing the box.

    Members who wipe their keys in a row share one.
    """
    for (event, _), run in groupby(account.export.sealings, _group_key):
        acts = list(run)
        names = (who for action in acts for who in action.detail.get("members", [action.by]))
        fault = acts[0].detail.get("fault")
        text = wording.word(
            WORDS[event],
            hour=wording.hour(acts[-1].at),
            names=", ".join(map(account.name_of, names)),
            fault=fault and wording.word(f"words.sealing_fault.{fault}"),
        )
        events = tuple(action.number for action in acts)
        item = account.by_number[events[0]].item
        yield DraftParagraph(key=f"sealing:{events[0]}", text=text, events=events, item=item)


def _group_key(action: ActRecord) -> tuple[str, int]:
    """Return a key that is equal only for wipings of keys, which share a paragraph."""
    return action.event, 0 if action.event == "KeyWiped" else action.number
