"""An entry in the portal's search index."""

from collections.abc import Iterable
from datetime import date

from msgspec import Struct

from office.decisions.record.life.relation import Limit
from office.kit.search.sources import joined
from office.public.publishing.outcomes.work import PublishedTask

Kind = str  # a part's `search.py` names its own in `KINDS = {kind: the key of its label}`


class Entry(Struct, frozen=True):
    """Something that the search can find.

    `about` is the line below the title. A result shows the matching excerpt of `text`.
    """

    kind: Kind
    title: str
    path: str
    about: str = ""
    text: str = ""
    day: date | None = None
    cited: str = ""  # other names for it: they count as its title, and are not shown
    term: str = ""  # if empty, it is derived from `day`
    # Only of an act, or of a passage in it:
    act: str = ""  # its key in the register
    number: str = ""
    status: str = ""
    starts: date | None = None  # if it is still to take effect
    grounds: str = "0"  # the `grounds_key` of what has this status
    limits: tuple[Limit, ...] = ()
    article: str = ""
    annex: int = 0
    clause: str = ""  # "khoản 2 Điều 3", if `status` is not the whole article's
    changes: tuple[tuple[str, Entry], ...] = ()  # each kind of change, with its public act
    # The number of another act that it has ended or amends, and what has become of that.
    fates: tuple[tuple[str, str, str], ...] = ()  # number, catalogue key, number of the cause
    in_library: bool = False  # the library may be searched for its text
    parts: tuple[Entry, ...] = ()  # its articles, if its edition holds their wording

    @property
    def page(self) -> str:
        return self.path.partition("#")[0]


def with_tasks(text: str, tasks: Iterable[PublishedTask]) -> str:
    """Add the published words of the tasks that a page shows."""
    task_texts = (joined(task.title, task.report.text if task.report else "") for task in tasks)
    return joined(text, *task_texts)
