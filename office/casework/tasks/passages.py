"""The texts from which tasks are proposed, and the hooks by which other packages offer them."""

from collections.abc import Callable, Collection, Mapping
from datetime import date

from msgspec import Struct
from sqlalchemy import Connection

from office.kit.hooks import Hook
from office.kit.rights.rules import Actor


class Origin(Struct, frozen=True, kw_only=True):
    """Where a task comes from. The fields are columns of the task."""

    source: str
    subject: str
    source_title: str
    source_path: str = ""
    quote: str = ""
    session: int | None = None


class Passage(Struct, frozen=True, kw_only=True):
    """A text from which tasks are proposed, with defaults for their fields."""

    origin: Origin  # each task gets its own `quote`
    text: str  # one paragraph per line
    day: date | None = None  # the text's date; deadlines without a year are relative to it
    whole: str = ""  # the name of the paper, if this is one of its articles
    single: bool = False  # propose one task instead of splitting the text
    lead: str = ""  # the responsible body, if the text names none
    helping: tuple[str, ...] = ()
    person: str = ""
    due: date | None = None
    place: str = ""
    paper: int | None = None  # the outgoing paper that carries the text, which may be recalled
    covered: tuple[str, ...] = ()  # paragraphs for which no task is proposed, because
    covered_by: str = ""  # this subject has their tasks


TaskSource = Callable[[Connection, str, Actor | None], list[Passage]]


# By the kind of subject.
TASK_SOURCES: Hook[Mapping[str, TaskSource]] = Hook()
# By the same kind: the tables after whose change those tasks are compared with their sources.
SOURCE_TABLES: Hook[Mapping[str, Collection[str]]] = Hook()
