"""What a body reads of the petitions that are merged into the one that it answers."""

from collections import defaultdict
from collections.abc import Collection, Sequence

from sqlalchemy import Connection

from db.engine import chunked
from office.casework.petitions.store import list_petitions
from office.casework.petitions.tables import Petition, petitions
from office.text.privacy.detection import mask_flagged


def merged_into(connection: Connection, ids: Collection[int]) -> defaultdict[int, list[Petition]]:
    """Return by petition those that are merged into it, in the order of entry."""
    found = defaultdict(list)
    for some in chunked(list(ids)):
        for row in list_petitions(connection, petitions.c.merged_into.in_(some)):
            assert row.merged_into is not None  # it was selected by that column
            found[row.merged_into].append(row)
    return found


def places_of(petition: Petition, merged: Sequence[Petition]) -> list[str]:
    """Return the places that have raised a petition, each once."""
    return list(dict.fromkeys(row.place for row in (petition, *merged) if row.place))


def further_words(petition: Petition, merged: Sequence[Petition]) -> list[str]:
    """Return each merged text that differs from the petition's, after its code and place.

    Nobody has checked those for sending, so flagged personal data is masked.
    """
    differing = {row.text: row for row in merged if row.text != petition.text}
    return [
        f"{', '.join(filter(None, (row.code, row.place)))}: {mask_flagged(row.text)}"
        for row in differing.values()
    ]


def whole_text(petition: Petition, merged: Sequence[Petition]) -> str:
    """Return a petition's text, with a line for each merged one that differs."""
    return "\n".join((petition.text, *further_words(petition, merged)))
