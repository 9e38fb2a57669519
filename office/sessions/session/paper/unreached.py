"""The words that all papers use for delegates who were present but whose vote did not arrive.

Their device was cut off, or their remote room never reported its hands.
"""

from collections.abc import Mapping

from hub.catalogue import text
from hub.meeting.kinds import Unreached


def unreached_rows(counts: Mapping[Unreached, int], language: str) -> list[tuple[str, str]]:
    return [
        (text(language, f"words.unreached.{why}"), text(language, "words.delegates", count=count))
        for why, count in counts.items()
    ]
