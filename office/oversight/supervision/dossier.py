"""Words a supervision's papers: plan, notice, outline, report and conclusion.

A paper's facts are its generated opening: legal basis, topic, bodies, team and days. Only the plan
and the notice have them.
"""

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from datetime import date

from msgspec import Struct
from sqlalchemy import Connection

from hub.catalogue import text
from office.council.deadlines.calculator import load_deadlines
from office.kit.tabular.cells import format_value
from office.oversight.supervision import store
from office.oversight.supervision.issuers import OWN_SERIES, paper_issuer
from office.oversight.supervision.permissions import PATH, delegation_of
from office.oversight.supervision.rules import DELEGATE, Kind, paper_subject
from office.oversight.supervision.tables import DelegationMember, Supervision
from office.oversight.supervision.year.store import programme_citation
from office.oversight.supervision.year.tables import ProgrammeProposal
from office.papers.paperwork.answers import decode_answers
from office.papers.paperwork.drafts import PaperDraft, Settled, say
from office.papers.paperwork.paper import AssembledPaper, build_paper
from office.papers.paperwork.store import stored_text, with_corrections
from office.text.official.document import Annex

WITH_FACTS = (Kind.PLAN, Kind.NOTICE)
# These words speak of a team, and have another form for a delegate who supervises alone.
OF_A_TEAM = (
    "as_head",
    "paper_bodies",
    "paper_time",
    "plan_bodies",
    "rank_head",
    "recipients",
    "usual_notice",
    "usual_plan",
)
_LEAD = re.compile(r"(?i)^(?:(?:giám sát(?: chuyên đề)?|chuyên đề|về việc|về|v/v)[: ]+)+")


def topic_of(title: str) -> str:
    """Return a title as it stands in quotation marks after `giám sát chuyên đề`."""
    topic = _LEAD.sub("", title).rstrip(". ") or title
    topic = re.sub(r'^[“"]([^“”"]+?)\.?[”"]$', r"\1", topic)
    return topic[:1].upper() + topic[1:]


def _scope_line(scope: str) -> str:
    if scope and not scope.lower().startswith("phạm vi"):
        scope = ("\n" if "\n" in scope else " ").join((say("supervision.paper_scope"), scope))
    return f"{scope}." if scope[-1:].isalnum() else scope


def overseer_of(language: str, work: Supervision | ProgrammeProposal) -> str:
    """Return the name of whoever carries out a supervision, or would carry out a proposal."""
    return work.overseer or text(language, f"supervision.by_{work.kind}")


class Dossier(Struct, frozen=True):
    supervision: Supervision
    people: Sequence[DelegationMember]
    bodies: list[str]
    papers: Mapping[str, store.PaperRecord]
    written: frozenset[Kind]  # those whose usual text somebody has replaced
    today: date

    @property
    def path(self) -> str:
        return f"{PATH}/{self.supervision.id}"

    def subject(self, kind: Kind) -> str:
        return paper_subject(self.supervision.id, kind)

    def say(self, key: str, **values: object) -> str:
        """Return the catalogue's text for `key`, or its variant for a lone delegate."""
        alone = self.supervision.kind == DELEGATE and key in OF_A_TEAM
        return say(f"supervision.alone_{key}" if alone else f"supervision.{key}", **values)

    def is_locked(self, kind: Kind) -> bool:
        return store.is_locked(self.papers.get(issued_as(kind)))

    def is_issued(self, kind: Kind) -> bool:
        paper = self.papers.get(issued_as(kind))
        return bool(paper and paper.day)

    def lacks(self, kind: Kind) -> str:
        """Return the key of what keeps a paper from being issued, or "" if nothing does."""
        if kind is Kind.OUTLINE:
            return "supervision.then_outline"
        if not self.people:
            return "supervision.lacks_delegation"
        if kind in WITH_FACTS:
            return "" if self.bodies else "supervision.lacks_bodies"
        return "" if kind in self.written else "supervision.lacks_text"

    def numbering_refusal(self, connection: Connection, kind: Kind) -> str:
        """Return the key of what keeps a paper from getting a typed number, if anything does."""
        if self.is_locked(kind):
            return "paperwork.locked"
        if reason := self.lacks(kind):
            return reason
        # A paper that is issued elsewhere is never submitted, and cannot change the record.
        paper = self.paper(connection, kind)
        if decode_answers(paper.stored.answers).requests:
            return "supervision.asks_for_change"
        return "" if paper.review.is_settled else "paperwork.unsettled"

    def draft(self, connection: Connection, kind: Kind) -> PaperDraft:
        """Return a paper's draft as somebody gets it who may only read it."""
        facts, same_facts = self._wordings(connection, kind) if kind in WITH_FACTS else ("", "")
        annexes = []
        if kind is Kind.NOTICE:
            outline = self.paper(connection, Kind.OUTLINE)
            annexes = [Annex(say("outgoing.type_outline"), outline.body)]
        return PaperDraft(
            type=kind.value,
            title=say(f"supervision.heading_{kind}", title=topic_of(self.supervision.title)),
            issuer=paper_issuer(connection, self.supervision, self.papers.get(issued_as(kind))),
            facts=facts,
            same_facts=same_facts,
            text=self.say(f"usual_{kind}"),
            annexes=tuple(annexes),
            recipients=(*self.bodies, *self.say("recipients").splitlines()),
            parent=(self.supervision.title, self.path),
            may_edit=False,
            lacks=self.lacks(kind),
            settled=self._settled(kind),
            text_gives_tasks=kind in (Kind.CONCLUSION, Kind.OUTLINE),
        )

    def paper(self, connection: Connection, kind: Kind, council: str = "") -> AssembledPaper:
        return build_paper(connection, self.subject(kind), self.draft(connection, kind), council)

    def _settled(self, kind: Kind) -> Settled | None:
        """Return a paper's stored words if they can no longer change, or else None.

        That is so if it has a typed number, or is the outline of a notice that is locked.
        """
        paper = self.papers.get(issued_as(kind))
        if paper and (paper.is_typed or (kind is Kind.OUTLINE and store.is_locked(paper))):
            return Settled(self.papers[kind].fixed, paper.notation, paper.day)
        return None

    def _wordings(self, connection: Connection, kind: Kind) -> tuple[str, str]:
        """Return a paper's facts in their present wording, and in an equivalent earlier one.

        The second is the wording that was last submitted for signing, if it still states the same
        facts, or else the wording of release 0.4.0.
        """
        deadlines = self._deadlines(connection)
        # 0.4.0 worded a plan like a notice.
        wordings = [self._facts(self._notice_opening(), by) for by in deadlines]
        former = wordings[0]
        if kind is Kind.PLAN:
            opening = list(self._plan_opening(connection))
            wordings[:0] = [self._facts(opening, by) for by in deadlines]
        subjects = reversed(with_corrections(connection, [self.subject(kind)]))
        submitted = (stored_text(connection, subject).submitted_facts for subject in subjects)
        return wordings[0], next((facts for facts in submitted if facts in wordings), former)

    def _deadlines(self, connection: Connection) -> list[str]:
        """Return the wordings of the bodies' time to report, the present one first.

        Until the notice is issued it is a number of days, which then becomes a date.
        """
        notice, due = self.papers.get(Kind.NOTICE), self.supervision.answers_due
        issued = notice.day if notice else None
        usual = load_deadlines(connection).due("supervision_answer", issued or self.today)
        key = "paper_by_working_days" if usual.rule.working else "paper_by_days"
        in_days = self.say(key, count=usual.rule.days)
        if due is None:
            return [in_days]
        by_day = self.say("paper_by_day", day=format_value(due))
        return [by_day, in_days] if due == usual.day else [by_day]

    def _basis(self) -> str:
        """Return the sentence that cites the supervision's legal basis, or "" if it has none."""
        basis = self.supervision.basis
        return say("supervision.paper_basis", basis=basis.rstrip(".;,")) if basis else ""

    def _notice_opening(self) -> Iterator[str]:
        """Yield a notice's first lines: basis, who supervises which topic, scope and bodies."""
        supervision, topic = self.supervision, topic_of(self.supervision.title)
        yield self._basis()
        yield say("supervision.paper_subject", by=overseer_of("vi", supervision), title=topic)
        yield _scope_line(supervision.scope)
        yield self.say("paper_bodies", bodies="; ".join(self.bodies))

    def _plan_opening(self, connection: Connection) -> Iterator[str]:
        """Yield a plan's first lines: legal grounds, purpose, topic, scope and bodies."""
        supervision, topic = self.supervision, topic_of(self.supervision.title)
        yield say("year.paper_basis")
        if programme := programme_citation(connection, supervision.id):
            yield say("year.paper_cited", paper=programme)
        yield self._basis()
        opening = (
            "plan_opening" if supervision.kind in (*OWN_SERIES, DELEGATE) else "plan_opening_team"
        )
        yield self.say(opening, by=overseer_of("vi", supervision), title=topic)
        yield say("supervision.plan_purpose")
        yield say("supervision.plan_subject", title=topic)
        yield _scope_line(supervision.scope)
        yield self.say("plan_bodies", bodies="; ".join(self.bodies))

    def _facts(self, opening: Iterable[str], answer_by: str) -> str:
        lines = list(opening)
        for at, person in enumerate(self.people, 1):
            who = ", ".join(filter(None, (person.name, person.title)))
            rank = self.say(f"rank_{person.rank}")
            lines.append(f"{at}. {who}: {rank}.")
        first, last = (
            format_value(self.supervision.first_day),
            format_value(self.supervision.last_day),
        )
        lines.append(self.say("paper_time", first=first, last=last, by=answer_by))
        return "\n".join(filter(None, lines))


def issued_as(kind: Kind) -> Kind:
    """Return the paper with which this one is issued: itself, or for the outline the notice."""
    return Kind.NOTICE if kind == Kind.OUTLINE else kind


def dossier_of(connection: Connection, supervision: Supervision, today: date) -> Dossier:
    id = supervision.id
    names = [body.body for body in store.bodies_of(connection, id)]
    papers, written = store.papers_of(connection, id), store.written_kinds(connection, id)
    return Dossier(supervision, delegation_of(connection, id), names, papers, written, today)
