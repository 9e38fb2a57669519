"""Follows a submission or a report through the registers: moved, merged and split."""

from msgspec import Struct
from sqlalchemy import Connection, select

from office.casework.feedback import store as cases
from office.casework.feedback.rules import OPEN
from office.casework.feedback.screening.tables import moved, moved_to_petitions
from office.casework.feedback.store import main_case
from office.casework.feedback.tables import FeedbackCase
from office.casework.letters import store as letters
from office.casework.letters.rules import State as LetterState
from office.casework.letters.tables import Letter, from_petitions
from office.casework.petitions import store as petitions
from office.casework.petitions.rules import State as PetitionState
from office.casework.petitions.tables import Petition
from office.casework.petitions.tables import petitions as petition_table
from office.kit.database.records import fetch_first
from office.public.citizen_inbox.rules import State
from office.public.citizen_inbox.tables import InboxItem, items
from office.public.delegate_messages.tables import messages


class Trail(Struct):
    """The case, petitions and letters that hold a matter now. A split one may be in several."""

    case: FeedbackCase | None = None
    petitions: list[Petition] = []
    letters: list[Letter] = []
    shared_letters: set[int] = set()  # reached through a merge, so written by somebody else

    @property
    def own_letters(self) -> list[Letter]:
        return [letter for letter in self.letters if letter.id not in self.shared_letters]

    @property
    def ended(self) -> bool:
        """Whether the work on the matter has ended in every register."""
        return (
            (self.case is None or self.case.state not in OPEN)
            and all(petition.state == PetitionState.EVALUATED for petition in self.petitions)
            and all(letter.state == LetterState.CLOSED for letter in self.letters)
        )


def follow(connection: Connection, item: InboxItem) -> Trail:
    if item.feedback:
        return follow_case(connection, item.feedback)
    trail = Trail()
    if item.petition:
        _add_petition(connection, trail, item.petition)
    if item.letter:
        trail.letters.append(letters.get_letter(connection, item.letter))
    return trail


def follow_submission(connection: Connection, submission: int) -> Trail:
    """Return where a submission is now. The trail is empty while no register has it."""
    entered = select(items).filter_by(id=submission, state=State.ENTERED)
    if item := fetch_first(connection, InboxItem, entered):
        return follow(connection, item)
    petition = connection.scalar(select(messages.c.petition).filter_by(id=submission))
    return follow_petition(connection, petition) if petition else Trail()


def follow_petition(connection: Connection, petition: int) -> Trail:
    trail = Trail()
    _add_petition(connection, trail, petition)
    return trail


def follow_case(connection: Connection, case: int) -> Trail:
    trail = Trail()
    main = main_case(connection, cases.get_case(connection, case))
    merged = main.id != case
    if petition := petition_of_case(connection, main.id):
        _add_petition(connection, trail, petition, merged=merged)
    elif letter := connection.scalar(select(moved.c.letter).filter_by(feedback=main.id)):
        _add_letter(connection, trail, letter, merged=merged)
    else:
        trail.case = main
    return trail


def petition_of_case(connection: Connection, case: int) -> int | None:
    query = select(moved_to_petitions.c.petition).filter_by(feedback=case)
    petition_id: int | None = connection.scalar(query)
    return petition_id


def _add_petition(connection: Connection, trail: Trail, id: int, *, merged: bool = False) -> None:
    """Add a petition to the trail, or else what it was merged into, split into or moved to."""
    petition = petitions.load_petition(connection, id)
    if petition.state == PetitionState.MERGED:
        assert petition.merged_into  # every merged petition names its target
        _add_petition(connection, trail, petition.merged_into, merged=True)
    elif petition.state == PetitionState.SPLIT:
        parts = select(petition_table.c.id).filter_by(parent=id).order_by(petition_table.c.id)
        for part in connection.scalars(parts).all():
            _add_petition(connection, trail, part, merged=merged)
    elif letter := connection.scalar(select(from_petitions.c.letter).filter_by(petition=id)):
        _add_letter(connection, trail, letter, merged=merged)
    elif petition not in trail.petitions:
        trail.petitions.append(petition)


def _add_letter(connection: Connection, trail: Trail, id: int, *, merged: bool) -> None:
    """Add a letter to the trail, once: two parts of a split petition may reach the same one.

    It counts as shared unless some way to it involves no merge.
    """
    if all(letter.id != id for letter in trail.letters):
        trail.letters.append(letters.get_letter(connection, id))
        trail.shared_letters.add(id)
    if not merged:
        trail.shared_letters.discard(id)
