"""Words a letter: the office's template, and the petitions in an annex."""

from collections.abc import Sequence
from datetime import date
from functools import partial

from msgspec.structs import replace
from sqlalchemy import Connection, select

from hub.catalogue import text
from hub.meeting.sitting.terms import name_with_term
from hub.web.requests import PageRequest
from office.casework.petitions.merged import merged_into, places_of, whole_text
from office.casework.petitions.permissions import KEEP, READ_PAPERS
from office.casework.petitions.rules import Level, deadline_code
from office.casework.petitions.sending import batches, operations
from office.casework.petitions.sending.batches import PATH, Kind
from office.casework.petitions.sending.choices import LetterChoice, get_choice, waiting_petitions
from office.casework.petitions.sending.letter import outdated_petitions, warnings_about
from office.casework.petitions.sending.texts import WORDING, addressee_of
from office.casework.petitions.tables import Petition
from office.council.deadlines.calculator import load_deadlines
from office.council.deadlines.rules import rule_on
from office.council.roster.queries import list_terms
from office.kit.council.workspace import current_workspace, for_delegation
from office.kit.formats import parse_id
from office.kit.rights import actor_of, may
from office.kit.tabular.cells import format_value
from office.kit.tabular.words import normalize_text
from office.papers.outgoing.issuers import get_issuer
from office.papers.outgoing.operations import active_edition
from office.papers.outgoing.tables import outgoing
from office.papers.paperwork.drafts import PaperDraft, own_issuer, own_leaders, say
from office.papers.paperwork.leaders import preferred_signers
from office.papers.paperwork.paper import AssembledPaper, build_paper
from office.text.official.document import Annex, Signer, Table


def load_draft(request: PageRequest, key: str) -> PaperDraft | None:
    actor, t = actor_of(request), partial(text, request.user.language)
    if not may(actor, READ_PAPERS, {}):
        return None
    signers = signers_of_letters(request)
    choice = get_choice(request.db, parse_id(key))
    if choice is None or key != str(choice.id):
        return None
    edition = active_edition(request.db, choice.subject)
    letter = batches.find_letter(request.db, edition.id) if edition else None
    listed = batches.petitions_in_letter(request.db, letter.id) if letter else []
    rows = listed if letter else waiting_petitions(request.db, choice, request.today)
    draft = replace(
        word_letter(request.db, choice, rows, request.site.council(), request.today),
        signed_for=(own_leaders(),),
        heads=signers,
        parent=(t("sending.title"), f"{PATH}?workspace={current_workspace()}"),
        may_edit=may(actor, KEEP, {}),
    )
    if letter:
        return replace(
            draft,
            obsolete="sending.obsolete" if outdated_petitions(letter, listed) else "",
            notes=tuple(warnings_about(request, letter, listed)),
            links=(("sending.follow", f"{PATH}/{letter.id}"),),
        )
    if not rows:
        return replace(draft, lacks="sending.none_left")
    choosing = f"{PATH}/new/{choice.kind}/{rows[0].id}?chosen=1"
    return replace(draft, links=(("sending.choose", choosing),))


def signers_of_letters(request: PageRequest) -> tuple[Signer, ...]:
    """Return who may sign a letter. The signer named in the office's templates is preferred."""
    words = WORDING.read(request.db)
    is_usual = words["capacity"] == say("sending.usual_capacity")
    return preferred_signers(request, words["signer"], "" if is_usual else words["capacity"])


def build_letter(
    connection: Connection,
    choice: LetterChoice,
    rows: Sequence[Petition],
    council: str,
    today: date,
) -> AssembledPaper:
    draft = word_letter(connection, choice, rows, council, today)
    return build_paper(connection, choice.subject, draft, council)


def word_letter(
    connection: Connection,
    choice: LetterChoice,
    rows: Sequence[Petition],
    council: str,
    today: date,
) -> PaperDraft:
    words, kind = WORDING.read(connection), choice.kind
    to = addressee_of(connection, choice.body, choice.central)
    template = words["central" if choice.central and kind is Kind.TRANSFER else kind]
    helpers = dict.fromkeys(row.helping for row in rows if kind is Kind.TRANSFER)
    values = _values(connection, choice, rows, council, today)
    return PaperDraft(
        type=operations.SERIES[kind],
        title=say(f"sending.paper_{kind}", body=choice.body),
        issuer=own_issuer(),
        facts=say("sending.dear", body=to),
        text=WORDING.filled(template, values),
        quoted=tuple(values[name] for name in ("body", "count", "limit", "round")),
        annexes=(Annex(say("sending.paper_annex"), (_table(connection, kind, rows),)),),
        recipients=tuple(filter(None, (to, *helpers, *words["recipients"].splitlines()))),
        parent=(say("sending.title"), PATH),
        may_edit=True,
        on_submit=partial(operations.submitted, choice, rows, batches.marks(connection, rows)),
    )


def _rounds(connection: Connection, rows: Sequence[Petition], today: date) -> list[str]:
    """Return the names of the petitions' rounds.

    If any petition dates from an earlier term of the council, each session's name gets its term.
    """
    terms = [] if for_delegation() else list_terms(connection)

    def term_of(day: date) -> str:
        return next((term.label for term in terms if term.first_day <= day), "")

    rounds = [(row.round, term_of(row.received)) for row in rows if row.round]
    is_mixed = any(term not in ("", term_of(today)) for _, term in rounds)
    return [
        name_with_term(name, term) if is_mixed and "ky hop" in normalize_text(name) else name
        for name, term in rounds
    ]


def _values(
    connection: Connection,
    choice: LetterChoice,
    rows: Sequence[Petition],
    council: str,
    today: date,
) -> dict[str, str]:
    code = deadline_code(Level.CENTRAL if choice.central else Level.PROVINCE)
    rule = rule_on(load_deadlines(connection).rules, code, today)
    rounds = dict.fromkeys(name[:1].lower() + name[1:] for name in _rounds(connection, rows, today))
    issuer = get_issuer(connection, own_issuer(), council)
    return {
        "body": choice.body,
        "delegation": WORDING.read(connection)["delegation"],
        "council": issuer.letterhead or say("sending.the_council"),
        "count": f"{len(rows):02}",
        "limit": say("sending.working_days" if rule.working else "sending.days", count=rule.days),
        "round": ", ".join(rounds) or say("sending.no_round"),
    }


def _table(connection: Connection, kind: Kind, rows: Sequence[Petition]) -> Table:
    merged = merged_into(connection, [row.id for row in rows])
    papers = select(outgoing).where(outgoing.c.id.in_({entry.transfer for entry in rows} - {None}))
    numbers = {entry.id: entry.notation for entry in connection.execute(papers)}

    def cells(place: int, row: Petition) -> tuple[str, ...]:
        owed = (numbers.get(row.transfer), format_value(row.due_again or row.due))
        last = "; ".join(filter(None, owed)) if kind is Kind.URGING else row.helping
        where = ", ".join(places_of(row, merged[row.id]))
        return str(place), whole_text(row, merged[row.id]), where, last

    heads = ("place", "text", "where", "owed" if kind is Kind.URGING else "helping")
    return Table(
        tuple(say(f"sending.head_{name}") for name in heads),
        tuple(cells(place, row) for place, row in enumerate(rows, 1)),
        (7, 55, 19, 19),
    )
