"""Words a programme, its changes and its plan from the accepted proposals.

A paper's `key` is `<year>-<body>-<round>`; each `…_paper` function returns None if there is no such
paper.
"""

from collections.abc import Iterable, Iterator

from hub.web.requests import PageRequest
from office.kit.rights import actor_of
from office.kit.tabular.cells import format_value
from office.oversight.supervision.dossier import overseer_of
from office.oversight.supervision.rules import COUNCIL, DELEGATE, STANDING_COMMITTEE
from office.oversight.supervision.year import store
from office.oversight.supervision.year.dates import regular_openings
from office.oversight.supervision.year.rules import Action, Activity, State, adopting_session
from office.oversight.supervision.year.store import Programme
from office.oversight.supervision.year.tables import ProgrammeProposal
from office.papers.outgoing.series import LETTER, OFFICE
from office.papers.paperwork.drafts import PaperDraft, say
from office.text.official.document import Official
from office.text.official.prose import CELLS, blocks_of
from office.text.official.texts import place_of


def inline(words: object) -> str:
    """Return typed text as one line, so that it starts no paragraph or cell of the paper."""
    lines = (line.rstrip(" .;") for line in str(words).replace("|", "/").splitlines())
    return "; ".join(filter(None, lines))


def table(heads: str, rows: Iterable[Iterable[object]]) -> list[str]:
    """Return the lines of a table, or "none". `heads` is the catalogue key of its headings."""
    lines = [CELLS.join(inline(cell) or "–" for cell in row) for row in rows]
    return [say(heads), *lines] if lines else [say("year.paper_none")]


def span(first: object, last: object) -> str:
    return f"{format_value(first)} – {format_value(last)}"


def parent_of(request: PageRequest, programme: Programme) -> tuple[str, str]:
    return f"{programme.body.name(request.user.language)}, {programme.year}", programme.path


def _describe(programme: Programme, proposal: ProgrammeProposal) -> str:
    activity = say(f"year.activity_{proposal.activity}")
    parts = [f"{activity}: “{inline(proposal.title)}”."]
    if proposal.scope:
        parts.append(say("year.paper_scope", scope=inline(proposal.scope)))
    if proposal.bodies:
        parts.append(say("year.paper_bodies", bodies=inline(proposal.bodies)))
    parts.append(say("year.paper_time", span=span(proposal.first_day, proposal.last_day)))
    if (proposal.kind, proposal.unit) != (programme.body.kind, programme.body.unit):
        parts.append(say("year.paper_lead", by=overseer_of("vi", proposal)))
    return " ".join(parts)


def describe_change(programme: Programme, proposal: ProgrammeProposal) -> str:
    target = next((other for other in programme.proposals if other.id == proposal.target), proposal)
    return say(
        f"year.paper_{proposal.action}",
        what=_describe(programme, proposal)
        if proposal.action == Action.ADD
        else inline(target.title),
        span=span(proposal.first_day, proposal.last_day),
        reason=inline(proposal.reason),
    )


def _numbered(programme: Programme, number: int) -> Iterator[str]:
    for at, proposal in enumerate(programme.in_round(number), 1):
        describe = _describe if proposal.action == Action.ADD and not number else describe_change
        yield f"{at}. {describe(programme, proposal)}"


def _programme_text(programme: Programme, number: int) -> str:
    names = {"year": programme.year, "by": programme.body.name("vi")}
    if programme.body.unit:
        opening = say("year.paper_changes" if number else "year.paper_contents")
    else:
        opening = say("year.paper_change_article" if number else "year.paper_article", **names)
    cited = say("year.paper_cited", paper=programme.citation("vi")) if number else ""
    return "\n".join((say("year.paper_basis"), cited, opening, *_numbered(programme, number)))


def draft_resolution(programme: Programme, council: str) -> Official:
    words = _programme_text(programme, 0), say("year.usual_council")
    return Official(
        kind=say("outgoing.type_resolution").upper(),
        title=say("year.heading_resolution", year=programme.year, by=council),
        council=council,
        place=place_of(council),
        blocks=blocks_of("\n".join(words)),
        recipients=tuple(say("year.recipients").splitlines()),
        mark=say("paperwork.draft"),
    )


def _submission_text(programme: Programme) -> str:
    proposed = (
        (proposal.title, proposal.proposer, say(f"year.state_{proposal.state}"))
        for proposal in sorted(programme.proposals, key=lambda proposal: proposal.title)
        if proposal.action == Action.ADD
        and proposal.state != State.WITHDRAWN
        and not proposal.round
    )
    planned = []
    for at, proposal in enumerate(programme.in_round(0), 1):
        need = say("year.paper_need", reason=inline(proposal.reason))
        planned.append(f"{at}. {_describe(programme, proposal)} {need}")
    opening = say("year.paper_submission", year=programme.year)
    summary = table("year.heads_proposals", proposed)
    return "\n".join((opening, *summary, say("year.paper_planned"), *planned))


def programme_paper(request: PageRequest, key: str) -> PaperDraft | None:
    """Return the draft of the paper that adopts or submits the round that `key` names."""
    found = store.find_round(request.db, key)
    if found is None:
        return None
    programme, number = found
    body, typed = programme.body, programme.adopted.get(number)
    if body.kind in ("group", DELEGATE) or not (typed or number == programme.round):
        return None
    if programme.is_for_council(number):
        type, facts, usual = "submission", _submission_text(programme), "submission"
    else:
        type, facts = "programme" if body.unit else "resolution", _programme_text(programme, number)
        usual = f"change_{body.kind}" if number else body.kind
    heading = f"year.heading_change_{type}" if number else f"year.heading_{type}"
    recipients = "year.recipients_committee" if body.unit else "year.recipients"
    lacks = "year.adopted_already" if typed else "" if programme.pending else "year.lacks_lines"
    return PaperDraft(
        type=type,
        title=say(heading, year=programme.year, by=body.name("vi")),
        issuer=body.issuer,
        facts=facts,
        text=say(f"year.usual_{usual}"),
        recipients=tuple(say(recipients).splitlines()),
        parent=parent_of(request, programme),
        may_edit=programme.kept_by(actor_of(request)),
        lacks=lacks,
    )


def _plan_row(line: Activity) -> tuple[str, ...]:
    """Return a line's cells in the plan: activity and title, scope, bodies, who leads, days."""
    proposal = line.proposal
    subject = ": ".join((say(f"year.activity_{proposal.activity}"), proposal.title))
    days = span(line.first_day, line.last_day)
    return subject, proposal.scope, proposal.bodies, overseer_of("vi", proposal), days


def plan_paper(request: PageRequest, key: str) -> PaperDraft | None:
    found = store.find_round(request.db, key)
    if found is None or (found[0].body.kind, found[1]) != (STANDING_COMMITTEE, 0):
        return None
    standing = found[0]
    both = store.load_programmes(request.db, standing.year)[COUNCIL], standing
    facts = [
        say("year.paper_cited", paper=each.citation("vi")) for each in both if 0 in each.adopted
    ]
    facts.append(say("year.paper_plan"))
    for at, programme in enumerate(both, 1):
        facts.append(f"{at}. {programme.body.name('vi')}")
        lines = (_plan_row(line) for line in programme.lines.values() if not line.dropped)
        facts += table("year.heads_plan", lines)
    return PaperDraft(
        type="plan",
        title=say("year.heading_plan", year=standing.year),
        facts="\n".join(facts),
        text=say("year.usual_plan"),
        recipients=tuple(say("year.recipients").splitlines()),
        parent=parent_of(request, standing),
        may_edit=standing.kept_by(actor_of(request)),
        lacks="" if 0 in standing.adopted else "year.lacks_programme",
    )


def letter_paper(request: PageRequest, key: str) -> PaperDraft | None:
    found = store.find_round(request.db, key)
    if found is None or not found[0].is_for_council(found[1]):
        return None
    council = found[0]
    both = council, store.load_programmes(request.db, council.year)[STANDING_COMMITTEE]
    facts = [say("year.paper_letter", year=council.year)]
    for numeral, programme in zip(("I", "II"), both, strict=True):
        facts.append(f"{numeral}. {programme.body.name('vi').upper()}")
        facts += list(_numbered(programme, 0)) or [say("year.paper_none")]
    opening = adopting_session(regular_openings(request.site.sessions.schedule()), council.year)
    day = say("year.paper_opening", day=format_value(opening)) if opening else ""
    return PaperDraft(
        type=LETTER,
        title=say("year.heading_letter", year=council.year),
        issuer=OFFICE,
        facts="\n".join(facts),
        text=f"{say('year.usual_letter')} {day}".strip(),
        recipients=tuple(say("year.recipients_letter").splitlines()),
        parent=parent_of(request, council),
        may_edit=council.kept_by(actor_of(request)),
        lacks="" if any(each.in_round(0) for each in both) else "year.lacks_lines",
    )
