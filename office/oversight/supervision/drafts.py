"""Builds the drafts of a supervision's papers for `paperwork`, with one user's rights."""

from collections.abc import Iterator, Mapping
from functools import partial

from msgspec.structs import replace
from sqlalchemy import Connection

from hub.catalogue import text
from hub.errors import UserError
from hub.web.requests import PageRequest
from office.council.deadlines.calculator import load_deadlines
from office.kit.changes import Change
from office.kit.rights import actor_of, permitted
from office.kit.subjects import PartKey
from office.oversight.supervision import hooks, store
from office.oversight.supervision.amending import amended, fields_of
from office.oversight.supervision.dossier import Dossier, dossier_of
from office.oversight.supervision.permissions import READ, managed_by, matches, worked_on_by
from office.oversight.supervision.rules import Kind, conclusion_subject
from office.oversight.supervision.tables import supervisions
from office.oversight.supervision.time_limits import too_little_time
from office.papers.paperwork.answers import decode_answers
from office.papers.paperwork.drafts import PaperDraft, own_issuer, own_leaders, paper_path
from office.papers.paperwork.leaders import leader_names
from office.papers.paperwork.store import stored_text
from office.text.official.document import Signer

HINTS = {Kind.NOTICE: "supervision.then_notice", Kind.CONCLUSION: "supervision.how_to_conclude"}


def load_draft(request: PageRequest, key: str) -> PaperDraft | None:
    """Return the paper with a key such as `12:plan`, if the user may read it.

    Its delegation reads a draft, and everybody inside the council reads an issued paper.
    """
    part_key, actor = PartKey.parse(key), actor_of(request)
    id, name = part_key
    is_readable = matches(request.db, id, permitted(actor, READ, supervisions))
    if not is_readable or key != str(part_key) or name not in tuple(Kind):
        return None
    supervision, kind = store.load_supervision(request.db, id), Kind(name)
    dossier = dossier_of(request.db, supervision, request.today)
    if not (dossier.is_issued(kind) or matches(request.db, id, worked_on_by(actor))):
        return None
    draft = dossier.draft(request.db, kind)
    if draft.issuer == own_issuer():  # else the heads of the committee or group sign for it
        signers = tuple(_heads(request, dossier))
        draft = replace(draft, signers=signers, signed_for=(own_leaders(),))
    reword = partial(_reworded, request, dossier, kind)
    draft = replace(draft, fields=fields_of(dossier, kind), reword=reword)
    if supervision.closed_on or not matches(request.db, id, managed_by(actor)):
        return draft
    notes = tuple(_notes(request, dossier, kind))
    links = tuple(_links(request.db, dossier, kind))
    return replace(
        draft,
        may_edit=not draft.settled,
        notes=notes,
        links=links,
        on_submit=partial(_submitted, request, dossier, kind),
    )


def _reworded(
    request: PageRequest, dossier: Dossier, kind: Kind, values: Mapping[str, str]
) -> PaperDraft:
    """Return the draft as it would read with other values of the supervision's fields."""
    other = amended(request.db, dossier, values)
    if "answers_due" in values:
        deadlines, language = load_deadlines(request.db), request.user.language
        if error := too_little_time(
            deadlines,
            other.supervision.kind,
            other.supervision.answers_due,
            request.today,
            language,
        ):
            raise error
    return replace(other.draft(request.db, kind), fields=fields_of(other, kind))


def _heads(request: PageRequest, dossier: Dossier) -> Iterator[Signer]:
    """Yield the delegation's head and deputies. Those who cannot open signing sign in ink."""
    leaders = leader_names(request)
    for member in dossier.people:
        if member.rank != "member":
            person = member.person if member.person in leaders else ""
            yield Signer("chair", dossier.say(f"as_{member.rank}"), member.name, person)


def _short_notice(connection: Connection, request: PageRequest, id: int) -> UserError | None:
    """Return the error if a notice issued today would leave the bodies too little time."""
    status = store.load_status(connection, request.today, id)
    return store.short_notice(connection, status, request.user.language)


def _notes(request: PageRequest, dossier: Dossier, kind: Kind) -> Iterator[str]:
    t, paper = partial(text, request.user.language), dossier.papers.get(kind)
    if kind is Kind.CONCLUSION and paper and paper.day and paper.outgoing:
        yield t("supervision.correction_keeps_tasks")
    if dossier.is_locked(kind):
        return
    if kind in HINTS:
        yield t(HINTS[kind])
    if kind is Kind.NOTICE and (
        error := _short_notice(request.db, request, dossier.supervision.id)
    ):
        yield t(error.reason, **error.values)


def _links(connection: Connection, dossier: Dossier, kind: Kind) -> Iterator[tuple[str, str]]:
    if dossier.is_issued(kind):
        if kind is Kind.CONCLUSION:
            subject = conclusion_subject(dossier.supervision.id)
            yield "supervision.do_split", f"/office/tasks/new?subject={subject}"
        if kind in dossier.papers and dossier.papers[kind].is_typed:
            yield "supervision.unrecord", f"{dossier.path}/papers/{kind}/unrecord"
    if dossier.is_locked(kind):
        return
    if kind is Kind.OUTLINE:
        yield "supervision.do_notice", paper_path(dossier.subject(Kind.NOTICE))
    elif kind is Kind.NOTICE:
        yield "supervision.write_outline", f"{paper_path(dossier.subject(Kind.OUTLINE))}/text"
    if not dossier.numbering_refusal(connection, kind):
        yield "supervision.record", f"{dossier.path}/papers/{kind}/issued"
    elif not dossier.people:
        yield "supervision.do_delegation", f"{dossier.path}/delegation"
    elif not dossier.bodies:
        yield "supervision.changing", f"{dossier.path}/edit"


def _submitted(
    request: PageRequest, dossier: Dossier, kind: Kind, tx: Change, edition: int
) -> None:
    """Check a paper that is being submitted, and store its words."""
    if kind is Kind.NOTICE and (
        error := _short_notice(tx.connection, request, dossier.supervision.id)
    ):
        raise error
    requests = decode_answers(stored_text(tx.connection, dossier.subject(kind)).answers).requests
    values = {name: asked.value for name, asked in requests.items()}
    hooks.store_words(
        tx, amended(tx.connection, dossier, values) if values else dossier, kind, edition
    )
