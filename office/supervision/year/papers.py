"""Words a programme, its changes and its plan from the accepted proposals."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from office.kit.rights import actor_of
from office.kit.tables.cells import format_value
from office.official.document import Official
from office.official.prose import CELLS, blocks_of
from office.official.texts import place_of
from office.outgoing.series import LETTER, OFFICE
from office.paperwork.drafts import Draft, say
from office.supervision.dossier import overseer_of
from office.supervision.rules import COUNCIL, DELEGATE, STANDING_COMMITTEE
from office.supervision.year import store
from office.supervision.year.dates import regular_openings
from office.supervision.year.rules import Action, Line, State, adopting_session

if TYPE_CHECKING:
    from collections.abc import Iterable, Iterator, Mapping

    from hub.web.requests import PageRequest
    from office.supervision.year.store import Programme


def inline(words: object) -> str:
    """Typed text must not start a paragraph or a cell of the paper."""
    lines = (line.rstrip(" .;") for line in str(words).replace("|", "/").splitlines())
    return "; ".join(filter(None, lines))


def table(heads: str, rows: Iterable[Iterable[object]]) -> list[str]:
    """`heads` is the catalogue key of the first line."""
    lines = [CELLS.join(inline(cell) or "–" for cell in row) for row in rows]
    return [say(heads), *lines] if lines else [say("year.paper_none")]


def span(first: object, last: object) -> str:
    return f"{format_value(first)} – {format_value(last)}"


def parent_of(request: PageRequest, programme: Programme) -> tuple[str, str]:
    return f"{programme.body.name(request.user.language)}, {programme.year}", programme.path


def _describe(programme: Programme, row: Mapping[Any, Any]) -> str:
    activity = say(f"year.activity_{row['activity']}")
    parts = [f"{activity}: “{inline(row['title'])}”."]
    if row["scope"]:
        parts.append(say("year.paper_scope", scope=inline(row["scope"])))
    if row["bodies"]:
        parts.append(say("year.paper_bodies", bodies=inline(row["bodies"])))
    parts.append(say("year.paper_time", span=span(row["first_day"], row["last_day"])))
    if (row["kind"], row["unit"]) != (programme.body.kind, programme.body.unit):
        parts.append(say("year.paper_lead", by=overseer_of("vi", row)))
    return " ".join(parts)


def describe_change(programme: Programme, row: Mapping[Any, Any]) -> str:
    target = next((other for other in programme.proposals if other["id"] == row["target"]), row)
    return say(
        f"year.paper_{row['action']}",
        what=_describe(programme, row) if row["action"] == Action.ADD else inline(target["title"]),
        span=span(row["first_day"], row["last_day"]),
        reason=inline(row["reason"]),
    )


def _numbered(programme: Programme, number: int) -> Iterator[str]:
    for at, row in enumerate(programme.in_round(number), 1):
        describe = _describe if row["action"] == Action.ADD and not number else describe_change
        yield f"{at}. {describe(programme, row)}"


def _facts(programme: Programme, number: int) -> str:
    names = {"year": programme.year, "by": programme.body.name("vi")}
    if programme.body.unit:
        opening = say("year.paper_changes" if number else "year.paper_contents")
    else:
        opening = say("year.paper_change_article" if number else "year.paper_article", **names)
    cited = say("year.paper_cited", paper=programme.citation("vi")) if number else ""
    return "\n".join((say("year.paper_basis"), cited, opening, *_numbered(programme, number)))


def draft_resolution(programme: Programme, council: str) -> Official:
    words = _facts(programme, 0), say("year.usual_council")
    return Official(
        kind=say("outgoing.type_resolution").upper(),
        title=say("year.heading_resolution", year=programme.year, by=council),
        council=council,
        place=place_of(council),
        blocks=blocks_of("\n".join(words)),
        recipients=tuple(say("year.recipients").splitlines()),
        mark=say("paperwork.draft"),
    )


def _submission(programme: Programme) -> str:
    proposed = (
        (row["title"], row["proposer"], say(f"year.state_{row['state']}"))
        for row in sorted(programme.proposals, key=lambda row: row["title"])
        if row["action"] == Action.ADD and row["state"] != State.WITHDRAWN and not row["round"]
    )
    planned = (
        f"{at}. {_describe(programme, row)} {say('year.paper_need', reason=inline(row['reason']))}"
        for at, row in enumerate(programme.in_round(0), 1)
    )
    opening = say("year.paper_submission", year=programme.year)
    summary = table("year.heads_proposals", proposed)
    return "\n".join((opening, *summary, say("year.paper_planned"), *planned))


def programme_paper(request: PageRequest, key: str) -> Draft | None:
    with request.site.office.connect() as connection:
        found = store.find_round(connection, key)
    if found is None:
        return None
    programme, number = found
    body, typed = programme.body, programme.adopted.get(number)
    if body.kind in ("group", DELEGATE) or not (typed or number == programme.round):
        return None
    if programme.is_for_council(number):
        type, facts, usual = "submission", _submission(programme), "submission"
    else:
        type, facts = "programme" if body.unit else "resolution", _facts(programme, number)
        usual = f"change_{body.kind}" if number else body.kind
    heading = f"year.heading_change_{type}" if number else f"year.heading_{type}"
    recipients = "year.recipients_committee" if body.unit else "year.recipients"
    lacks = "year.adopted_already" if typed else "" if programme.pending else "year.lacks_lines"
    return Draft(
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


def _planned(line: Line) -> tuple[str, ...]:
    row = line.proposal
    subject = ": ".join((say(f"year.activity_{row['activity']}"), row["title"]))
    days = span(line.first_day, line.last_day)
    return subject, row["scope"], row["bodies"], overseer_of("vi", row), days


def plan_paper(request: PageRequest, key: str) -> Draft | None:
    """One plan carries out the council's programme and the Standing Committee's."""
    with request.site.office.connect() as connection:
        found = store.find_round(connection, key)
        if found is None or (found[0].body.kind, found[1]) != (STANDING_COMMITTEE, 0):
            return None
        standing = found[0]
        both = store.load_programmes(connection, standing.year)[COUNCIL], standing
    facts = [say("year.paper_cited", paper=one.citation("vi")) for one in both if 0 in one.adopted]
    facts.append(say("year.paper_plan"))
    for at, programme in enumerate(both, 1):
        facts.append(f"{at}. {programme.body.name('vi')}")
        lines = (_planned(line) for line in programme.lines.values() if not line.dropped)
        facts += table("year.heads_plan", lines)
    return Draft(
        type="plan",
        title=say("year.heading_plan", year=standing.year),
        facts="\n".join(facts),
        text=say("year.usual_plan"),
        recipients=tuple(say("year.recipients").splitlines()),
        parent=parent_of(request, standing),
        may_edit=standing.kept_by(actor_of(request)),
        lacks="" if 0 in standing.adopted else "year.lacks_programme",
    )


def letter_paper(request: PageRequest, key: str) -> Draft | None:
    """One letter asks for opinions on the council's draft and the Standing Committee's."""
    with request.site.office.connect() as connection:
        found = store.find_round(connection, key)
        if found is None or not found[0].is_for_council(found[1]):
            return None
        council = found[0]
        both = council, store.load_programmes(connection, council.year)[STANDING_COMMITTEE]
    facts = [say("year.paper_letter", year=council.year)]
    for numeral, programme in zip(("I", "II"), both, strict=True):
        facts.append(f"{numeral}. {programme.body.name('vi').upper()}")
        facts += list(_numbered(programme, 0)) or [say("year.paper_none")]
    opening = adopting_session(regular_openings(request.site.sessions.schedule()), council.year)
    day = say("year.paper_opening", day=format_value(opening)) if opening else ""
    return Draft(
        type=LETTER,
        title=say("year.heading_letter", year=council.year),
        issuer=OFFICE,
        facts="\n".join(facts),
        text=f"{say('year.usual_letter')} {day}".strip(),
        recipients=tuple(say("year.recipients_letter").splitlines()),
        parent=parent_of(request, council),
        may_edit=council.kept_by(actor_of(request)),
        lacks="" if any(one.in_round(0) for one in both) else "year.lacks_lines",
    )
