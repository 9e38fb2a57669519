"""A session's personnel business by agenda item, with what the office has done about it."""

from dataclasses import dataclass, field
from datetime import date
from typing import NamedTuple

from sqlalchemy import Connection, select

from hub.meeting.agenda.agenda_tree import with_parts
from hub.meeting.agenda.confirmations import Confirmation, confirmations
from hub.meeting.agenda.purposes import CANDIDATES, RESOLUTION, TOLD, says
from hub.meeting.kinds import Stage, SubjectKind
from hub.meeting.personnel.offices import abbreviated
from hub.meeting.public_record import public_record
from hub.meeting.state.meeting import Item, Meeting
from hub.meeting.state.vote_state import A_MOTION, THE_DRAFT, Subject
from hub.meeting.votes.effective_results import is_adopted, results_of
from office.council.deadlines.calculator import load_deadlines
from office.decisions.personnel import rules
from office.decisions.personnel.roster import plan_update
from office.decisions.personnel.rules import Action, Decision
from office.decisions.personnel.tables import FiledDraft, answers, entries, filings, held_parts
from office.decisions.record.resolutions.resolution import COMMUNE
from office.kit.council.profile import current_profile
from office.kit.database.records import fetch_all, fetch_first
from office.kit.fingerprints import fingerprint_of
from office.papers.outgoing.operations import STANDING
from office.papers.outgoing.operations import State as PaperState
from office.papers.paperwork.store import Edition, last_editions
from office.sessions.documents.access import select_versions
from office.sessions.documents.rules import Kind, State
from office.sessions.documents.tables import VersionDetails, documents, paper_items, versions
from office.sessions.session.agenda import agenda_items

SUBJECT = "ratification"
IN_DOSSIER = {Kind.SUBMISSION: "submission", Kind.DRAFT_RESOLUTION: "draft"}


class Answer(NamedTuple):
    ratified: bool
    document: str
    day: str
    in_journal: bool = False


class Part(NamedTuple):
    """A part of a personnel file, and whether it is in the dossier or held outside it."""

    name: str
    required: bool
    in_dossier: bool
    held: bool


class Filing(NamedTuple):
    """A draft resolution that was made from decisions, with its newest version."""

    item: Item
    title: str
    decisions: list[str]
    version: VersionDetails
    adopted: bool
    outdated: bool


@dataclass
class RatificationRequest:
    """A request to one authority to ratify the decisions of one item."""

    subject: str
    authority: str
    decisions: list[Decision]  # those that stand
    waiting: list[Decision]  # those of them that have no answer yet
    due: date | None
    edition: Edition | None

    @property
    def sent(self) -> bool:
        """Whether its paper is issued."""
        return self.edition is not None and self.edition.state == PaperState.ISSUED

    @property
    def void(self) -> bool:
        """Whether its paper is signed or on its way, although no result stands."""
        return bool(self.edition and self.edition.state in STANDING and not self.decisions)


@dataclass
class Matter:
    """The personnel business of one item. Votes outside any item have an empty `item`."""

    item: str
    title: str
    decisions: list[Decision] = field(default_factory=list)
    fallen: list[Decision] = field(default_factory=list)
    parts: list[Part] = field(default_factory=list)
    targets: list[Item] = field(default_factory=list)  # where a draft can go, the likeliest first
    filings: list[Filing] = field(default_factory=list)
    undrafted: list[Decision] = field(default_factory=list)
    requests: list[RatificationRequest] = field(default_factory=list)

    @property
    def key(self) -> str:
        return matter_key(self.item)

    def subject_of(self, filing: Filing) -> Subject:
        """Return what the vote on a filed draft is about. Its item may have a text of its own."""
        item = filing.item
        if says(RESOLUTION, item.title) and rules.files_for(item.title):
            return THE_DRAFT
        filed = (decision for decision in self.decisions if decision.key in filing.decisions)
        election = next((decision.election for decision in filed if decision.election), None)
        return Subject(kind=SubjectKind.CONFIRMATION, of=election) if election else A_MOTION


def matter_key(item: str) -> str:
    """Return an item's name in addresses. Its id may hold characters that an address cannot."""
    return fingerprint_of(item)


class PersonnelBusiness:
    """A session's personnel business, as its page, its papers and the to-dos show it.

    What was decided in a closed sitting or under a secret item is left out.
    """

    def __init__(self, connection: Connection, number: int, meeting: Meeting) -> None:
        self.number, self.meeting = number, meeting
        self.commune = current_profile().is_commune or bool(COMMUNE.search(meeting.session.council))
        public = public_record(meeting)
        marked = connection.scalars(select(paper_items.c.item).filter_by(session=number))
        known = (item for item in marked if item in meeting.items)
        secret = {part for item in known for part in (item, *with_parts(meeting, item))}
        self._items = [item for item in agenda_items(public) if item.id not in secret]
        decisions, unclear = rules.read_decisions(meeting)
        shown = {key for key, vote in public.votes.items() if vote.item not in secret}
        self.decisions = [
            decision
            for decision in decisions
            if decision.vote in shown and decision.item not in secret
        ]
        self.withheld = len(self.decisions) < len(decisions)
        self.unclear = [vote for vote in unclear if vote.id in shown]
        self.answers = self._load_answers(connection)
        self._confirmations = confirmations(meeting)
        self.matters = self._load_matters(connection)
        rows = connection.execute(select(entries).filter_by(session=number))
        self.entered = {row.decision: row.change for row in rows}
        # None stands for a decision that the roster cannot take.
        self.updates = {
            decision.key: plan_update(connection, decision)
            for decision in self.decisions
            if decision.stands and decision.key not in self.entered
        }

    @property
    def wrongly_entered(self) -> list[Decision]:
        """The decisions in the roster whose result has fallen, or was refused ratification."""
        return [
            decision
            for decision in self.decisions
            if decision.key in self.entered and not self.holds(decision)
        ]

    def lacks_resolution(self, matter: Matter) -> bool:
        """Return whether a matter has an election that no adopted resolution confirms."""
        return bool(self._confirmations_of(matter)) and not self.is_confirmed(matter)

    def is_confirmed(self, matter: Matter) -> bool:
        """Return whether a matter has elections, and the council adopted their resolutions."""
        votes = [each.vote for each in self._confirmations_of(matter)]
        return bool(votes) and all(vote and is_adopted(self.meeting, vote) for vote in votes)

    def _confirmations_of(self, matter: Matter) -> list[Confirmation]:
        """Return the confirming resolutions, planned or voted, of a matter's elections."""
        elections = {decision.election for decision in matter.decisions}
        return [each for each in self._confirmations if each.election in elections]

    def holds(self, decision: Decision) -> bool:
        """Return whether a decision stands and was not refused ratification."""
        answer = self.answers.get(decision.key)
        return decision.stands and (answer is None or answer.ratified)

    @property
    def unentered(self) -> list[Decision]:
        """The decisions that hold, and that the roster can take but has not yet."""
        return [
            decision
            for decision in self.decisions
            if self.updates.get(decision.key) and self.holds(decision)
        ]

    def is_resolved(self, item: Item) -> bool:
        """Return whether the council has adopted a resolution under an item."""
        vote = results_of(self.meeting).drafts.get(item.id)
        if vote is None or not is_adopted(self.meeting, vote):
            return False
        return says(RESOLUTION, item.title) or says(RESOLUTION, self.meeting.votes[vote].title)

    def _load_answers(self, connection: Connection) -> dict[str, Answer]:
        """Return the answers on ratification by decision key. The journal's take precedence."""
        rows = connection.execute(select(answers).filter_by(session=self.number))
        found = {row.decision: Answer(row.ratified, row.document, str(row.day)) for row in rows}
        for decision in self.decisions:
            election = self.meeting.elections.get(decision.election)
            if election and (approval := election.approvals.get(decision.candidate)):
                found[decision.key] = Answer(True, approval.document, approval.date, True)
        return found

    def _load_matters(self, connection: Connection) -> list[Matter]:
        titles = {item.id: item.title for item in self._items}
        announced = (
            item.id
            for item in self._items
            if rules.files_for(item.title)
            and not any(says(words, item.title) for words in (RESOLUTION, TOLD, CANDIDATES))
        )
        wanted = {*announced, *(decision.item for decision in self.decisions)}
        order = [*(key for key in titles if key in wanted), *sorted(wanted - titles.keys())]
        matters = [Matter(key, titles.get(key, "")) for key in order]
        for matter in matters:
            of_item = [decision for decision in self.decisions if decision.item == matter.item]
            matter.decisions = [decision for decision in of_item if decision.stands]
            matter.fallen = [decision for decision in of_item if not decision.stands]
            self._add_resolutions(connection, matter)
            matter.parts = self._parts(connection, matter)
            matter.requests = self._requests(connection, matter)
        return matters

    def _add_resolutions(self, connection: Connection, matter: Matter) -> None:
        items = {item.id: item for item in self._items}
        standing = {decision.key for decision in matter.decisions}
        query = select(filings).filter_by(session=self.number, source=matter.item)
        stored = fetch_all(connection, FiledDraft, query.order_by("id"))
        last_by_item = {draft.item: draft for draft in stored}
        for draft in last_by_item.values():
            newest = select_versions(documents.c.id == draft.document)
            version = fetch_first(
                connection, VersionDetails, newest.order_by(versions.c.number.desc())
            )
            item = items.get(version.item) if version else None
            if item and version and version.state != State.WITHDRAWN:
                outdated = not standing.issuperset(draft.decisions)
                adopted = self.is_resolved(item)
                matter.filings.append(
                    Filing(item, draft.title, draft.decisions, version, adopted, outdated)
                )
        if self.meeting.session.stage is Stage.CLOSED:
            return
        posts = [
            abbreviated(decision.post) for decision in matter.decisions if not decision.election
        ]
        planned = {each.item for each in self._confirmations_of(matter)}

        def rank(item: Item) -> int:
            """Sort first the items meant for this draft, then the matter's own, then others."""
            if item.id == matter.item:
                return 1
            named = any(post in abbreviated(item.title) for post in posts)
            return 0 if item.id in planned or named else 2

        possible = (
            item
            for item in self._items
            if item.id == matter.item
            or (says(RESOLUTION, item.title) and rules.files_for(item.title))
        )
        ranked = sorted(possible, key=rank)
        matter.targets = [item for item in ranked if not self.is_resolved(item)]
        drafted = {key for filed in matter.filings if not filed.outdated for key in filed.decisions}
        # The office may have brought a draft of its own.
        if matter.filings or not (ranked and self.is_resolved(ranked[0])):
            matter.undrafted = [
                decision for decision in matter.decisions if decision.key not in drafted
            ]

    def _parts(self, connection: Connection, matter: Matter) -> list[Part]:
        if not matter.item:
            return []
        titles = [
            matter.title,
            *(self.meeting.votes[decision.vote].title for decision in matter.decisions),
        ]
        titles += [
            "bầu " + decision.post
            for decision in matter.decisions
            if decision.action is Action.ELECT
        ]
        files = dict.fromkeys(file for title in titles for file in rules.files_for(title))
        required = [part for file in files for part in rules.FILES[file]]
        optional = [part for file in files for part in rules.OPTIONAL_PARTS[file]]
        of_item = {"session": self.number, "item": matter.item}
        kinds = connection.scalars(select(documents.c.kind).filter_by(**of_item))
        filed = {IN_DOSSIER.get(kind) for kind in kinds} | {"draft" for _ in matter.filings}
        held = set(connection.scalars(select(held_parts.c.part).filter_by(**of_item)))
        return [
            Part(name, name in required, name in filed, name in held)
            for name in dict.fromkeys((*required, *optional))
        ]

    def _requests(self, connection: Connection, matter: Matter) -> list[RatificationRequest]:
        """Return a matter's requests for ratification, one for each kind of authority."""
        groups: dict[str, list[Decision]] = {}
        for decision in (*matter.decisions, *matter.fallen):
            if ratifier := rules.ratifier_of(decision):
                subject = f"{SUBJECT}:{self.number}-{matter.key}-{ratifier}"
                groups.setdefault(subject, []).append(decision)
        editions = last_editions(connection, groups)
        requests = []
        for subject, group in groups.items():
            standing = [decision for decision in group if decision.stands]
            # Art. 36(7) sets a limit only for the result of an election.
            days = [decision.day for decision in standing if decision.action is Action.ELECT]
            due = (
                load_deadlines(connection).due("election_ratification", min(days)).day
                if days
                else None
            )
            authority = rules.authority_of(group[0], commune=self.commune)
            waiting = [decision for decision in standing if decision.key not in self.answers]
            requests.append(
                RatificationRequest(
                    subject, authority, standing, waiting, due, editions.get(subject)
                )
            )
        return requests
