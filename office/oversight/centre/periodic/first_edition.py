"""Words the paragraph on overdue work for reports that were stored in the first layout.

Those reports rank pairs of a body (a responsible authority) and a kind of work; later ones rank
bodies by all their overdue cases. A stored ("frozen") report must print the same for ever, so
nothing here is ever corrected.
"""

from functools import partial

from hub.catalogue import text
from office.casework.petitions.report.paper import OFFICIAL
from office.kit.formats import format_number
from office.oversight.centre.periodic.snapshot import FrozenReport

_NAMED = 3
_say = partial(text, OFFICIAL)


def owing(frozen: FrozenReport) -> str:
    """Name the pairs of body and kind of work with most overdue cases of the period."""
    owed = (
        (count.missed, body, row.work) for row in frozen.lines for body, count in row.bodies.items()
    )
    most = sorted((entry for entry in owed if entry[0]), key=lambda entry: -entry[0])[:_NAMED]
    if not most:
        return _say("periodic.none_overdue", period=frozen.named)
    each = (
        _say(
            "periodic.owes",
            body=body or _say("periodic.no_body"),
            count=format_number(OFFICIAL, count),
            noun=_say(f"centre.noun_{work}", count=count),
        )
        for count, body, work in most
    )
    listed = sorted(
        (overdue for row in frozen.lines for overdue in row.overdue),
        key=lambda overdue: -overdue.late,
    )
    oldest = (
        _say("periodic.oldest", count=overdue.late, title=overdue.title.rstrip("."))
        for overdue in listed[:1]
    )
    return " ".join((f"{'; '.join(each)}.", *oldest))
