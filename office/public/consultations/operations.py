"""Sets a consultation up, puts it on the portal, and takes it off."""

from collections.abc import Sequence
from datetime import date

from msgspec import Struct, to_builtins

from hub.clock import localtime
from hub.errors import UserError
from office.decisions.record.resolutions.text.fragments import Fragment, parse_blocks
from office.kit.changes import Change
from office.kit.notices import notify
from office.kit.rights.actors import people_in_units
from office.kit.rights.tables import Unit, unit
from office.kit.unit_merge import reassign_rows
from office.public.consultations import queries
from office.public.consultations.access import PATH
from office.public.consultations.outcomes import Outcome
from office.public.consultations.queries import Consultation
from office.public.consultations.rules import State
from office.public.consultations.tables import comments, consultations, texts
from office.public.submissions import store
from office.sessions.documents.tables import documents


class Details(Struct, frozen=True, kw_only=True):
    """The details that the clerk enters. `drafter` is the name of `unit`, or the council's."""

    title: str
    drafter: str
    closes: date
    unit: int | None = None
    about: str = ""


def create(tx: Change, version: int, details: Details, fragments: Sequence[Fragment]) -> int:
    """Create a consultation on a document's version, and return its id.

    It keeps a copy of the text, so that no later version moves a comment.
    """
    if queries.consultations_where(tx.connection, consultations.c.version == version):
        raise UserError("consultations.exists")
    id: int = tx.insert(consultations, version=version, unit=details.unit, closes=details.closes)
    words = {"title": details.title, "drafter": details.drafter, "about": details.about}
    tx.connection.execute(texts.insert().values(id=id, pieces=to_builtins(fragments), **words))
    if queries.get(tx.connection, id, queries.MAY_BE_PUBLIC) is None:  # since it was read
        raise UserError("consultations.not_public")
    return id


def update(tx: Change, consultation: Consultation, details: Details) -> None:
    """Save the details. If a published consultation gets another drafter, notify that one."""
    tx.update(consultations, consultation.id, unit=details.unit, closes=details.closes)
    words = {"title": details.title, "drafter": details.drafter, "about": details.about}
    tx.connection.execute(texts.update().filter_by(id=consultation.id).values(words))
    tx.touch(texts, consultation.id)  # the portal follows
    if consultation.published_at and details.unit != consultation.unit:
        _notify_drafter(tx, consultation.id, details.unit)


def rewrite_part(tx: Change, consultation: Consultation, index: int, words: str) -> None:
    """Replace one part's text. Comments cite the parts, so this ends with publication."""
    if consultation.published_at:
        raise UserError("consultations.text_fixed")
    fragments = queries.fragments_of(tx.connection, consultation.id)
    parts = queries.parts_of(tx.connection, consultation.id)
    start = sum(len(part.blocks) for part in parts[:index])
    typed = [Fragment("", block, parts[index].annex) for block in parse_blocks(words)]
    fragments[start : start + len(parts[index].blocks)] = typed
    if not fragments:
        raise UserError("consultations.no_text")
    keyed = [
        Fragment(f"p{at}", fragment.block, fragment.annex) for at, fragment in enumerate(fragments)
    ]
    update_text = texts.update().filter_by(id=consultation.id)
    tx.connection.execute(update_text.values(pieces=to_builtins(keyed)))


def confirm_pairs(tx: Change, consultation: int, outcome: Outcome, pairs: dict[str, str]) -> None:
    """Store which part of the adopted resolution each part of the draft became, "" for none.

    The pairs hold only while the adopted text stays as it is now.
    """
    tx.update(consultations, consultation, pairing={outcome.fingerprint: pairs})


def publish(tx: Change, consultation: Consultation) -> None:
    """Put a consultation on the portal, or back there. Its period starts the first time."""
    today = localtime(tx.now).date()
    if not consultation.may_be_public:
        raise UserError("consultations.not_public")
    if consultation.published_at:
        tx.update(consultations, consultation.id, withdrawn=False)
        return
    if consultation.closes < today:
        raise UserError("consultations.day_past")
    tx.update(consultations, consultation.id, opens=today, published_at=tx.now, withdrawn=False)
    _notify_drafter(tx, consultation.id, consultation.unit)


def withdraw(tx: Change, consultation: Consultation) -> None:
    """Take a consultation off the portal.

    Nobody is reminded of its waiting comments any more, so their retention period starts.
    """
    tx.update(consultations, consultation.id, withdrawn=True)
    is_waiting = comments.c.state == State.WAITING
    for comment in queries.comments_on(tx.connection, consultation.id, is_waiting):
        assert comment.submission is not None  # a comment from paper never waits
        store.close(tx.connection, comment.submission, tx.now)


def delete(tx: Change, consultation: Consultation) -> None:
    """Delete a consultation that has never been published."""
    if consultation.published_at:
        raise UserError("changed_meanwhile")
    tx.connection.execute(texts.delete().filter_by(id=consultation.id))
    tx.delete(consultations, consultation.id)


def withdraw_session(tx: Change, session: int) -> None:
    """Take the consultations of a session that is deleted off the portal."""
    for consultation in queries.consultations_where(tx.connection, documents.c.session == session):
        withdraw(tx, consultation)


def hand_over(tx: Change, old: Unit, new: Unit) -> dict[str, int]:
    """Let a merged unit's successor answer. The drafter's name stays as it was published."""
    of_old = consultations.c.unit == old.id
    return {"consultations.moved": reassign_rows(tx, consultations, {"unit": new.id}, of_old)}


def _notify_drafter(tx: Change, id: int, drafter: int | None) -> None:
    for person in people_in_units(tx.connection, unit.c.id == drafter, tx.now) if drafter else ():
        notify(tx.connection, person, "consultations.notice_opened", tx.now, link=f"{PATH}/{id}")
