"""What a source hands over to be split into tasks."""

from datetime import date

from msgspec import Struct

from office.tasks.assigning import Origin


class Passage(Struct, frozen=True, kw_only=True):
    """Words under one subject, a paragraph a line, and what the source knows besides them."""

    origin: Origin  # each task gets its own `quote`
    text: str
    day: date | None = None  # when it was said; a date without a year is read from then
    whole: str = ""  # the name of the paper, if this is one of its articles
    single: bool = False  # it is one matter, to be proposed as one task
    lead: str = ""  # for words that name nobody
    helping: tuple[str, ...] = ()
    person: str = ""
    due: date | None = None
    place: str = ""
