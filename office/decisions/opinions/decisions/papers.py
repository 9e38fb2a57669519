"""Words the notice of a written decision's result, and the Standing Committee's resolution.

A paper's facts are fixed by the vote, while its text may be edited.
"""

from msgspec.structs import asdict

from hub.clock import localtime
from hub.meeting.rules.laws import LOCAL_GOVERNMENT
from hub.web.requests import PageRequest
from office.decisions.opinions.decisions import queries
from office.decisions.opinions.decisions.access import Access
from office.decisions.opinions.decisions.rules import (
    OFFICE_PATH,
    RESOLUTION_PAPER,
    Ballot,
    Decision,
    Result,
    rule_label,
)
from office.decisions.opinions.decisions.tables import decisions
from office.kit.formats import parse_id
from office.papers.outgoing.issuers import issuer_of
from office.papers.outgoing.series import NOTICE, RESOLUTION
from office.papers.paperwork.drafts import PaperDraft, say
from office.papers.paperwork.recipients import named_bodies
from office.text.official.document import Table
from office.text.official.finishing import tidy_subject
from office.text.official.prose import words_of
from office.text.official.texts import lower_first


def load_draft(kind: str, request: PageRequest, key: str) -> PaperDraft | None:
    """Draft the notice or the resolution of the decision with id `key`.

    Return None if the user may not read it, or its result leads to no paper of this kind.
    """
    access = Access(request.db, request)
    decision = next(iter(access.readable(decisions.c.id == parse_id(key))), None)
    if decision is None or decision.result is None:
        return None
    if decision.papers(decision.result).get(kind) != f"{kind}:{key}":
        return None
    ballots = queries.current_ballots(request.db, decision)
    may_edit = access.organizes(decision)
    words = f"{decision.question}\n{decision.wording}"
    bound = named_bodies(request.db, words, request.today, [decision.body.name])
    council = request.site.council()
    if kind == RESOLUTION_PAPER:
        type, title = RESOLUTION, _title_of(decision)
        facts = _grounds(decision, decision.result, council)
        text = f"QUYẾT NGHỊ:\n{decision.wording}"
    else:
        type = NOTICE
        title = say("decisions.text_title", subject=lower_first(_title_of(decision)))
        facts = _result_lines(decision, decision.result, ballots)
        text = _remarks(decision, ballots)
    is_resolution = kind == RESOLUTION_PAPER
    counts = facts[-1:] if is_resolution else [*facts]  # the other grounds may be reworded
    if decision.annulled_at:
        facts.append(say("decisions.why_annulled", reason=decision.reason))
    return PaperDraft(
        type=type,
        title=title,
        issuer=issuer_of(decision.body, council).key,
        facts="\n".join(facts),
        text=text,
        recipients=(*bound, say("decisions.text_recipients", body=decision.body.name)),
        parent=(decision.question, f"{OFFICE_PATH}/{decision.id}"),
        may_edit=may_edit,
        counts="\n".join(counts),
        voted=text if is_resolution else "",
        lacks="decisions.is_annulled" if decision.annulled_at else "",
    )


def _grounds(decision: Decision, result: Result, council: str) -> list[str]:
    tie = say("decisions.text_by_tie") if result.tie_broken else ""
    day = _day(decision.declared_at)
    cited = _plain(decision.submission or "").removeprefix("Xét ").rstrip(".;, ")
    return [
        say("decisions.text_law", number=LOCAL_GOVERNMENT.number),
        say("decisions.text_regulations", council=council or "Hội đồng nhân dân"),
        *([say("decisions.text_submission", submission=cited)] if cited else []),
        say("decisions.text_vote", body=decision.body.name, day=day, tie=tie, **asdict(result)),
    ]


def _result_lines(decision: Decision, result: Result, ballots: dict[str, Ballot]) -> list[str]:
    rows = []
    for member in decision.roster:
        ballot = ballots.get(member.id)
        choice = say(f"decisions.choice_{ballot.choice}" if ballot else "decisions.silent")
        rows.append((_plain(member.label), choice, _form_and_receipt(ballot) if ballot else "-"))
    heads = (say("decisions.member"), say("decisions.choice"), say("decisions.text_receipt"))
    return [
        say(
            "decisions.text_asked",
            body=decision.body.name,
            subject=lower_first(_title_of(decision)),
            sent=_day(decision.sent_at),
            deadline=_time(decision.deadline),
            declared=_day(decision.declared_at),
        ),
        say("decisions.text_figures", **asdict(result)),
        words_of([Table(heads, tuple(rows))]),
        say("decisions.text_rule", rule=lower_first(say(rule_label(decision.body)))),
        *([say("decisions.tie_broken")] if result.tie_broken else []),
        say("decisions.text_passed" if result.passed else "decisions.text_failed"),
    ]


def _form_and_receipt(ballot: Ballot) -> str:
    form = say("decisions.on_paper" if ballot.entered_by else "decisions.online")
    if ballot.received_at:
        form += f" {say('decisions.received_at', time=_time(ballot.received_at))}"
    return f"{form}, {ballot.receipt}"


def _remarks(decision: Decision, ballots: dict[str, Ballot]) -> str:
    lines = [
        f"- {_plain(member.name)}: {_plain(ballots[member.id].remark)}"
        for member in decision.roster
        if member.id in ballots and ballots[member.id].remark
    ]
    closing = say("decisions.text_closing", body=decision.body.name)
    return "\n".join([say("decisions.text_remarks"), *lines, closing] if lines else [closing])


def _title_of(decision: Decision) -> str:
    """Turn a decision's question into a paper's title, which begins with "Về"."""
    question = _plain(decision.question).rstrip(".?;: ")
    is_title = question.lower().startswith("về ")
    return tidy_subject(question if is_title else f"Về việc {lower_first(question)}")


def _plain(words: str) -> str:
    """Keep typed words on one line and out of the paper's table syntax."""
    return " ".join(words.replace("|", "/").split())


def _time(at: int) -> str:
    return f"{localtime(at):%H:%M} ngày {_day(at)}"


def _day(at: int | None) -> str:
    return f"{localtime(at or 0):%d/%m/%Y}"
