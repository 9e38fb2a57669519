"""Names a session in the title of a paper."""

from hub.meeting.state.meeting import Session
from office.council.roster.rules import parse_term
from office.kit.tabular.words import normalize_text
from office.text.official.texts import territory_of


def full_name(session: Session) -> str:
    """Turn `Kỳ họp thứ 4` into `Kỳ họp thứ 4 HĐND tỉnh Nghệ An khóa XIX`."""
    words, (term, _) = normalize_text(session.name), parse_term(session.term)
    if "khoa" in words.split():
        return session.name
    names_council = "hdnd" in words or "hoi dong nhan dan" in words
    council = "" if names_council else f" HĐND {territory_of(session.council)}".rstrip()
    return session.name + council + (f" khóa {term}" if term else "")
