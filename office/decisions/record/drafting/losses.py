"""The paragraphs that record a loss of data and the chair's decision. No office can reword them."""

from collections.abc import Iterator

from hub.meeting.kinds import VoteStage
from hub.meeting.state.loss_state import Loss, LossEffect, LostVote
from office.decisions.record.account import Account
from office.decisions.record.drafting.wording import (
    DraftParagraph,
    Wording,
    as_clause,
    join_clauses,
)

DECLARED = {True: "record.loss_passed", False: "record.loss_failed", None: "record.loss_declared"}


def loss_paragraphs(account: Account, wording: Wording) -> Iterator[DraftParagraph]:
    """Yield a paragraph for each loss and each decision. One during the preparation is left out."""
    is_loss_reported = False
    for happening in account.happenings:
        loss = account.losses.get(happening.number)
        if loss and (happening.sitting or loss.votes):
            is_loss_reported = True
            text = " ".join(_sentences(account, wording, loss, wording.hour(happening.at)))
        elif happening.name == "LossAccepted" and is_loss_reported:
            is_loss_reported = False
            text = wording.word("record.loss_accepted", hour=wording.hour(happening.at))
        else:
            continue
        number = happening.number
        yield DraftParagraph(
            key=f"loss:{number}", text=text, events=(number,), item=happening.item, figures=True
        )


def _sentences(account: Account, wording: Wording, loss: Loss, hour: str) -> Iterator[str]:
    yield wording.word("record.loss_restored" if loss.restored else "record.loss_gone", hour=hour)
    for lost in loss.votes:
        if lost.title:
            vote = wording.word("record.loss_vote", title=as_clause(lost.title))
        else:
            vote = wording.word("record.loss_vote_unnamed")
        if lost.effect is LossEffect.ANNULLED:
            yield wording.word("record.loss_vote_annulled", vote=vote)
            if lost.voters and lost.title:
                yield wording.word("record.loss_box_ballots", count=len(lost.voters))
        elif lost.effect is not LossEffect.RESTORED:
            facts = join_clauses(_missing(wording, loss, lost)) if lost.title else ""
            facts = facts or wording.word("record.loss_step")
            yield wording.word("record.loss_vote_lacks", vote=vote, facts=facts)
        elif lost.vote in account.unboxed and lost.stage is VoteStage.DECLARED:
            yield wording.word("record.loss_vote_unboxed", vote=vote)
        elif lost.stage is VoteStage.ANNULLED:
            yield wording.word("record.loss_vote_still_annulled", vote=vote)
        else:
            yield wording.word("record.loss_vote_restored", vote=vote)
    if not loss.certain:
        yield wording.word("record.loss_uncertain")


def _missing(wording: Wording, loss: Loss, lost: LostVote) -> Iterator[str]:
    """Yield a phrase for each thing that a vote has lost: its result, annulment or ballots."""
    if lost.stage is VoteStage.DECLARED:
        yield wording.word(DECLARED[lost.passed])
    elif lost.stage is VoteStage.ANNULLED:
        yield wording.word("record.loss_annulment")
    if lost.voters:
        yield wording.word("record.loss_ballots", count=len(lost.voters))
    elif not loss.certain:
        yield wording.word("record.loss_ballots_unknown")
