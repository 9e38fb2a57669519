"""To-dos: a member's ballot, and an organizer's result to declare or paper to submit."""

from collections.abc import Iterator
from functools import partial

from sqlalchemy import Text, cast, select

from hub.catalogue import text
from hub.clock import localtime
from hub.web.rendering import may_see
from hub.web.requests import PageRequest
from office.decisions.opinions.decisions import queries
from office.decisions.opinions.decisions.access import Access
from office.decisions.opinions.decisions.rules import (
    OFFICE_PATH,
    OWN_PATH,
    RESULT_PAPER,
    Ballot,
    Decision,
    Stage,
    silent_members,
)
from office.decisions.opinions.decisions.tables import decisions
from office.kit.today import Todo
from office.papers.outgoing.operations import STANDING
from office.papers.outgoing.tables import outgoing
from office.papers.paperwork.drafts import paper_path

_SUBMITTED = select(outgoing.c.subject).where(outgoing.c.state.in_(STANDING))
_NOTICE = f"{RESULT_PAPER}:" + cast(decisions.c.id, Text)
LACKS_PAPER = (
    decisions.c.declared_at.is_not(None)
    & decisions.c.annulled_at.is_(None)
    & (
        ~_SUBMITTED.where(outgoing.c.subject == decisions.c.subject).exists()
        | ~_SUBMITTED.where(outgoing.c.subject == _NOTICE).exists()
    )
)


def today(request: PageRequest) -> list[Todo]:
    access = Access(request.db, request)
    unfinished = access.readable(queries.UNDECIDED | LACKS_PAPER)
    ballots = queries.ballots_by_decision(request.db, [decision.id for decision in unfinished])
    last = [decision.subject for decision in unfinished if decision.subject]
    query = _SUBMITTED.where(outgoing.c.subject.in_(last))
    submitted = set(request.db.scalars(query)) if last else set()
    return [
        todo
        for pending in unfinished
        for todo in _todos(access, pending, ballots[pending.id], submitted)
    ]


def _todos(
    access: Access, decision: Decision, ballots: dict[str, Ballot], submitted: set[str]
) -> Iterator[Todo]:
    """Yield what the user has to do about a decision: vote, declare, or submit a paper.

    Once its resolution is among the `submitted` papers, the notice of its result is left.
    """
    request = access.request
    t = partial(text, request.user.language, question=decision.question)
    todo = partial(Todo, detail=decision.body.name)
    stage = decision.stage(request.now)
    if stage is Stage.DECLARED:
        if access.organizes(decision):
            title, subject = t("decisions.todo_paper"), decision.subject
            if subject in submitted:
                title, subject = t("decisions.todo_notice"), f"{RESULT_PAPER}:{decision.id}"
            yield todo(title=title, path=paper_path(subject), act=t("decisions.to_paper"))
        return
    if stage is Stage.OPEN and access.votes(decision) and request.session.person not in ballots:
        deadline = localtime(decision.deadline)
        yield todo(
            title=t("decisions.todo_vote"),
            path=decision.own_path,
            act=t("decisions.vote"),
            due=deadline.date(),
            hour=deadline.time(),
        )
    ready = stage is Stage.CLOSED or not silent_members(decision, ballots)
    if ready and access.organizes(decision):
        in_office = may_see(request.site, request.user, OFFICE_PATH)
        path = f"{OFFICE_PATH if in_office else OWN_PATH}/{decision.id}"
        yield todo(title=t("decisions.todo_declare"), path=path, act=t("opinions.see_result"))
