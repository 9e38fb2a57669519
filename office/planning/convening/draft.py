"""Words the notice that is signed, and carries the clerk's edits into the delegates' copies.

It is signed as one official paper addressed to all, while each delegate gets a copy with their
name.
"""

from collections.abc import Collection
from functools import partial

from msgspec.structs import replace
from sqlalchemy import Connection

from hub.catalogue import LANGUAGES, text
from hub.meeting.people import Role
from hub.web.requests import PageRequest
from office.kit.changes import Change
from office.kit.formats import format_weekday, parse_id
from office.kit.rendering import hours
from office.kit.roles import ORGANIZERS, ORGANIZERS_AND_CHAIR
from office.papers.outgoing.series import COUNCIL, SUMMONS
from office.papers.outgoing.tables import outgoing
from office.papers.paperwork import store
from office.papers.paperwork.corrections import replacement_note
from office.papers.paperwork.drafts import FACTS_HERE, PaperDraft, say
from office.papers.paperwork.paper import AssembledPaper, paper_in_force
from office.papers.paperwork.secrecy import withhold_paper
from office.planning.convening import queries
from office.planning.convening.amending import amendable
from office.planning.convening.mail import store_details
from office.planning.convening.paper import agenda_rows, full_rows, usual_text
from office.planning.convening.placeholders import AGENDA, fill, format_placeholder, values_of
from office.planning.convening.registration import ADDRESSEES
from office.planning.convening.rules import COLUMN_WIDTHS, Event, Summons, Wording, post_of
from office.sessions.session.access import PAGE_TIMEOUT
from office.text.official.addressees import SALUTATION, addressees_in
from office.text.official.document import Block, Cell, Paragraph, Table
from office.text.official.prose import blocks_of, words_of

READERS = ORGANIZERS_AND_CHAIR | {Role.PRESIDIUM}


def load_notice(request: PageRequest, key: str) -> PaperDraft | None:
    """Return the draft of the notice of session `key`, for the pages that edit and sign it.

    Return None if the user may not read it, a body holds the meeting, or it has no date.
    """
    session = parse_id(key)
    roles = request.user.roles_in(session)
    if (
        key != str(session)
        or not roles & READERS
        or session not in request.site.sessions.outlines()
    ):
        return None
    meeting = request.site.sessions.meeting(session, PAGE_TIMEOUT)
    summons = queries.draft_of(request.db, session, meeting, request.today, LANGUAGES[0])
    if summons is None or meeting.host or session in request.user.hidden_meetings():
        return None

    def freeze_deadline(tx: Change, edition: int) -> None:
        """Store the deadline for replies, so that it no longer moves with today's date."""
        typed = queries.load_details(tx.connection, session, meeting)
        store_details(tx, session, typed | {"answer_by": summons.details.answer_by})

    return replace(
        amendable(partial(_draft_of, session), summons, meeting),
        may_edit=bool(roles & ORGANIZERS),
        notes=(text(request.user.language, "convening.own_template"),) if summons.template else (),
        on_submit=freeze_deadline,
    )


def _draft_of(session: int, summons: Summons) -> PaperDraft:
    """Return the notice in its usual wording, addressed to all delegates."""
    values = values_of(summons, LANGUAGES[0], None)
    filled = ["".join(fill(sentence, values)) for sentence in usual_text(LANGUAGES[0])[1:]]
    sentences = "\n".join((*filled, summons.details.note, say("convening.paper_programme")))
    opening = blocks_of(sentences)
    return PaperDraft(
        type=SUMMONS,
        title=summons.session,
        issuer=COUNCIL,
        signed_for=("standing",),
        facts=(*opening, _programme(summons)),
        same_facts=words_of((*opening, _former_programme(summons))),
        text="\n".join((f"{SALUTATION} {ADDRESSEES}", FACTS_HERE, say("convening.paper_closing"))),
        recipients=(ADDRESSEES,),
        session=session,
        parent=(summons.session, f"/office/sessions/{session}/convening"),
        may_edit=False,
        lacks="convening.no_venue" if "venue" in summons.blanks else "",
    )


def _programme(summons: Summons) -> Table:
    """Return the table of items. A sitting's heading is bold, and stands above their titles."""
    heads, *agenda = agenda_rows(LANGUAGES[0], summons, {})
    column = heads.index(say("convening.head_what"))
    span = len(heads) - column
    rows, cells = [], []
    for number, row in enumerate(agenda, 1):
        if row[1:]:
            rows.append(tuple(row))
        else:
            rows.append((*[""] * column, row[0], *[""] * (span - 1)))
            cells.append(Cell(number, column, span, 1, ((row[0], "b"),)))
    return Table(tuple(heads), tuple(rows), COLUMN_WIDTHS[len(heads)], tuple(cells))


def _former_programme(summons: Summons) -> Table:
    """Return the table of items as release 0.4.0 worded it.

    The notices of that release can thus still be compared with the record.
    """

    def heading(language: str, event: Event | None) -> str:
        if event is None:
            return text(language, "convening.undated")
        parts = format_weekday(language, event.day, 0), hours(event.starts, event.ends), event.title
        return " · ".join(filter(None, parts))

    heads, *rows = full_rows(LANGUAGES[0], summons, {}, heading)
    return Table(tuple(heads), tuple(tuple(row) if row[1:] else ("", row[0], "") for row in rows))


def paper_of(connection: Connection, session: int, summons: Summons) -> AssembledPaper:
    """Return the notice as the official paper in force, with the clerk's edits."""
    subject = f"{queries.SUBJECT}{session}"
    draft = amendable(partial(_draft_of, session), summons)
    return paper_in_force(connection, subject, draft, summons.council)


def as_edited(connection: Connection, session: int, summons: Summons) -> Summons:
    """Return the notice with the clerk's wording and, once submitted, its signer and number."""
    paper, details = paper_of(connection, session, summons), summons.details
    edition = paper.edition if paper.locked else None
    if edition and (signer := store.last_signer(connection, edition)):
        details = replace(
            details,
            number=edition.notation,
            day=edition.day or details.day,
            place=details.place or paper.issuer.place,
            signer=signer.name,
            signer_post=post_of(signer.capacity),
        )
    current = paper.up_to_date()
    stored = current.stored
    is_edited = (
        current.corrects or stored.text or stored.title or stored.recipients or stored.upload
    )
    wording = _wording(current, summons) if is_edited and not paper.withheld else None
    return replace(summons, details=details, wording=wording)


def _wording(paper: AssembledPaper, summons: Summons) -> Wording:
    """Return a paper's words with placeholders for what differs between the delegates."""
    agenda = Paragraph(format_placeholder(LANGUAGES[0], AGENDA))
    blocks = paper.official.blocks
    if paper.locked and paper.stored.submitted_facts == paper.draft.same_facts:
        # 0.4.0 named a replaced notice last. Other words would count as a change to be sent.
        blocks = (*paper.body, *replacement_note(paper.replaces, paper.body))
    body = [block for block in blocks if not addressees_in(block)]
    words = words_of(agenda if _is_programme(block, summons) else block for block in body)
    others = (name for name in paper.recipients if name != ADDRESSEES)
    return Wording(paper.title, f"{say('convening.paper_to')}\n{words}", tuple(others))


def _is_programme(block: Block, summons: Summons) -> bool:
    if not isinstance(block, Table):
        return False
    words = words_of([block])
    has_items = any(entry.title and entry.title in words for entry in summons.lines)
    return has_items or say("convening.head_what") in block.heads


def withhold(tx: Change, session: int, items: Collection[str]) -> None:
    """Hide a session's notice because an item of its programme has become secret.

    If no file was made of it yet, its stored texts are erased instead.
    """
    subject = f"{queries.SUBJECT}{session}"
    subjects = store.with_corrections(tx.connection, [subject])
    typeset = outgoing.c.subject.in_(subjects), outgoing.c.docx.is_not(None)
    if store.load_editions(tx.connection, *typeset):
        withhold_paper(tx, subject)
    else:
        store.erase_texts(tx, [subject])
