"""What a lead body reads of the reports that are merged into its case."""

from collections import defaultdict
from typing import NamedTuple

from sqlalchemy import Connection, select

from office.casework.feedback import store
from office.casework.feedback.cues import dangers_in, warnings_in
from office.casework.feedback.rules import Step
from office.casework.feedback.tables import TYPED, reporters, steps
from office.text.privacy.detection import mask_flagged


class Emergency(NamedTuple):
    """What a lead may know of an urgent merged report before the centre has read it."""

    kind: str
    place: str
    dangers: list[str]


def merged_emergencies(connection: Connection, case_id: int) -> list[Emergency]:
    """Return the kind, place and signs of danger of each urgent report merged into a case.

    What may be a denunciation gives no signs, since it may be about the lead.
    """
    urgent = [case for case in store.list_merged(connection, case_id) if case.urgent]
    if not urgent:
        return []
    query = select(*reporters.c["feedback", *TYPED]).order_by(reporters.c.id)
    query = query.where(reporters.c.feedback.in_([case.id for case in urgent]))
    dangers: defaultdict[int, list[str]] = defaultdict(list)
    for merged_id, *texts in connection.execute(query):
        typed = "\n".join(filter(None, texts))
        if "denunciation" not in warnings_in(typed):
            dangers[merged_id] += dangers_in(typed)
    return [
        Emergency(
            case.kind,
            ", ".join(filter(None, (mask_flagged(case.village), case.place))),
            list(dict.fromkeys(dangers[case.id])),
        )
        for case in urgent
    ]


def merged_words(connection: Connection, case_id: int) -> list[str]:
    """Return the merged cases' texts and what the centre has relayed of them, each once.

    Those were approved for another body or for none, so flagged personal data is masked.
    """
    merged = store.list_merged(connection, case_id)
    if not merged:
        return []
    relayed = select(steps.c.text).filter_by(step=Step.RELAYED).order_by(steps.c.id)
    relayed = relayed.where(steps.c.feedback.in_([case.id for case in merged]))
    texts = [*(case.text or case.title for case in merged), *connection.scalars(relayed)]
    return [mask_flagged(words) for words in dict.fromkeys(texts) if words]
