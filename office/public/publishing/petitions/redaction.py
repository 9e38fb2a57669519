"""Takes a person out of what was published of a petition."""

from collections.abc import Callable, Mapping

from msgspec import json
from sqlalchemy import select

from office.kit.changes import Change
from office.kit.fingerprints import fingerprint_of
from office.public.publishing import editions, tables
from office.public.publishing.outcomes.public_texts import (
    apply_edits,
    free_texts,
    read_edits,
    save_edits,
)
from office.public.publishing.petitions.offers import draft_of
from office.public.publishing.petitions.shapes import PETITIONS, PublishedPetition, path_of
from office.text.privacy.detection import mask_answer
from office.text.privacy.reporters import mask_personal_data


def mask_published(
    tx: Change, code: str, mask: Callable[[str], str], changed: Mapping[str, str]
) -> None:
    """Erase the versions that `mask` would change, and publish the current one again, masked.

    `changed` has the register's texts before and after the mask, so that the clerk's edits follow.
    """
    connection, path = tx.connection, path_of(code)
    sources = {
        fingerprint_of(public(before)): fingerprint_of(public(after))
        for before, after in changed.items()
        for public in (mask_personal_data, mask_answer)
    }
    edits = read_edits(connection, path)[path]
    save_edits(connection, path, {sources.get(id, id): mask(text) for id, text in edits.items()})

    kept = select(tables.editions).where(
        editions.edition_condition(PETITIONS, code),
        tables.editions.c.state != editions.State.ERASED,
    )
    current = max(editions.versions(connection, PETITIONS, code, tx.now), default=None)
    replacement = None
    for row in connection.execute(kept).all():
        content = json.decode(row.content, type=PublishedPetition)
        masked = apply_edits(
            content, {fingerprint_of(words): mask(words) for words in free_texts(content)}
        )
        if masked != content:
            editions.erase(tx, tables.editions.c.id == row.id)
            replacement = masked if row.version == current else replacement
    if replacement:
        editions.publish(tx, PETITIONS, code, draft_of(replacement))
