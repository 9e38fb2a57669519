"""What a lead body reads of the reports that are merged into its case."""

from sqlalchemy import Connection, select

from office.feedback import store
from office.feedback.rules import Step
from office.feedback.tables import steps
from office.privacy.detection import mask_flagged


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
