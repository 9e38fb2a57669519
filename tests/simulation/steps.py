"""What happened in a simulation, in a form that can be printed, stored and done again."""

from typing import Literal

from msgspec import Struct

from tests.support.form_walk import Values


class Sending(Struct, kw_only=True, omit_defaults=True):
    """One press of a button. Hidden fields are read from the page again at each replay."""

    action: str
    button: tuple[str, str] = ("", "")  # its name and value
    label: str = ""
    values: Values = {}
    files: dict[str, str] = {}  # names of sample files, by field


class Step(Struct, kw_only=True, omit_defaults=True):
    number: int
    kind: Literal["form", "meeting", "night", "outage", "restart", "term"]
    now: int
    person: str = ""
    page: str = ""
    sendings: list[Sending] = []  # the first on `page`, each other on the answer before it
    session: int = 0
    # The last id of each table that the step added to. A replay that leaves out earlier steps
    # restores them, so that the addresses in later steps stay right.
    last_ids: dict[str, int] = {}


class Fault(Struct, frozen=True, kw_only=True):
    """A broken invariant. `title` is the same for all its instances; `detail` is not."""

    title: str
    detail: str
    person: str = ""  # who saw it, on which page, behind which of its links
    page: str = ""
    link: str = ""


class Story(Struct, kw_only=True):
    """The steps that lead to a fault."""

    seed: int
    start: str
    steps: list[Step]
    fault: Fault
