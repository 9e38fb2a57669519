"""The next session's number, name and signers."""

import re
from collections.abc import Iterable

from msgspec.structs import replace

from hub.catalogue import text
from hub.meeting.people import Person, Role, Sex
from hub.meeting.sitting.session import Plan
from hub.meeting.state.meeting import Session
from office.council.roster.rules import Delegate, parse_term
from office.kit.tabular.words import normalize_text, parse_numeral
from office.sessions.session.clerks import with_role, without_role
from office.sessions.session.membership.seating import with_seats
from office.sessions.session.reading.seat_plan import PRESIDIUM
from office.sessions.session.reading.titles import parse_titles

DIGITS = ("", "một", "hai", "ba", "bốn", "năm", "sáu", "bảy", "tám", "chín")
HONORIFICS = {"ông": Sex.MALE.value, "bà": Sex.FEMALE.value}


def number_in(name: str) -> int:
    """Return the number in a session's name, in digits or words; 0 if it has none."""
    number = parse_titles([name]).get("number")
    return number if isinstance(number, int) else 0


def number_of(session: Session) -> int:
    """Return a session's number, from its number field or else its name. It is 0 if unknown."""
    stated = normalize_text(session.number).removeprefix("thu ")
    return parse_numeral(stated) or number_in(session.number) or number_in(session.name)


def is_of_term(session: Session, term: str, since: str) -> bool:
    """Return whether a session belongs to a term that began on the ISO day `since`.

    The terms' numerals decide. If one is missing their years do, and else the session's day.
    """
    titles = parse_titles([session.name])
    session_term, session_years = parse_term(session.term or str(titles.get("term_no", "")))
    name, years = parse_term(term)
    if name and session_term:
        return parse_numeral(name) == parse_numeral(session_term)
    return years == session_years if years and session_years else session.starts >= since


def used_numbers(sessions: Iterable[Session], term: str, since: str = "") -> set[int]:
    return {number_of(session) for session in sessions if is_of_term(session, term, since)}


def ordinal_words(number: int) -> str:
    """Spell an ordinal below 100, as it follows `thứ`."""
    tens, units = divmod(number, 10)
    if not tens:
        return {1: "nhất", 4: "tư"}.get(units, DIGITS[units])
    irregular = {5: "lăm"} if tens == 1 else {1: "mốt", 4: "tư", 5: "lăm"}
    first = "mười" if tens == 1 else f"{DIGITS[tens]} mươi"
    return f"{first} {irregular.get(units, DIGITS[units])}".strip()


def name_like(previous: str, number: int, council: str, term: str) -> str:
    """Name a session in the style of the previous one, without that one's subject or year."""
    written = re.search(r"(?i)\bthứ (?![ivxl]+\b)([^\W\d]+)", previous)
    ordinal = str(number)
    if (written and number < 100) or number == 1:
        ordinal = ordinal_words(number)
    if written and written[1].istitle():
        ordinal = ordinal.capitalize()
    name = text("vi", "office.import.session_named", number=ordinal)
    if body := re.search(r"(?i)(,? )(HĐND|Hội đồng nhân dân)", previous):
        short = body[2].upper() == "HĐND"
        name += body[1] + (council.replace("Hội đồng nhân dân", "HĐND") if short else council)
    if re.search("(?i)khóa|khoá", previous) and (numeral := parse_term(term)[0]):
        name += " " + text("vi", "office.import.term_named", term=numeral)
    return name


def outgoing_person(plan: Plan, chair: Delegate) -> Person:
    """Return the last term's chair for the first session's list: a delegate only if re-elected."""
    listed = next((person for person in plan.people if person.id == chair.person), None)
    if listed and listed.mandate:
        return listed
    person = listed or Person(id=chair.person, name=chair.name)
    title = text("vi", "next_session.outgoing_title")
    return replace(person, title=title, sex=Sex(chair.sex) if chair.sex else person.sex)


def typed_chair(typed: str, id: str) -> Delegate:
    """Return the chair with a typed name. A leading "ông" or "bà" gives their sex."""
    first, _, rest = typed.partition(" ")
    sex = HONORIFICS.get(first.lower(), "") if " " in rest else ""
    return Delegate(person=id, name=rest if sex else typed, sex=sex)


def with_signers(plan: Plan, chair: Person, secretary: str) -> Plan:
    """Return the plan with this chair, who may be new to the list, and this secretary.

    Choosing one of the secretaries keeps the others. Choosing somebody else replaces them.
    """
    stays = any(person.id == secretary and Role.SECRETARY in person.roles for person in plan.people)

    def appointed(person: Person) -> Person:
        if person.id == secretary:
            return with_role(person, Role.SECRETARY)
        if person.id == chair.id:
            person = with_role(person, Role.PRESIDIUM)
        elif stays or person.roles == (Role.SECRETARY,):  # who would otherwise lose the office
            return person
        return without_role(person, Role.SECRETARY)

    known = {person.id: person for person in (*plan.people, chair)}
    people = list(map(appointed, known.values()))
    # The minutes propose the first secretary on the list as their signer.
    secretaries = [person for person in people if Role.SECRETARY in person.roles]
    ordered = iter(sorted(secretaries, key=lambda person: person.id != secretary))
    listed = tuple(next(ordered) if person in secretaries else person for person in people)
    signed = replace(plan, people=listed, presiding=chair.id)
    # The proposal seated whoever presided last, before the form said who presides now.
    on_stage = {seat.id for seat in plan.seats.seats if seat.section == PRESIDIUM}
    seated = (
        with_role(person, Role.PRESIDIUM) if person.seat in on_stage else person
        for person in plan.people
    )
    before = replace(plan, people=tuple(seated), presiding=None)
    return with_seats(signed, before, is_new=False) if plan.seats.seats else signed
