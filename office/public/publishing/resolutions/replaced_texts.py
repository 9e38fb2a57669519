"""Publishes an act again when a clerk takes another text for it in the library."""

from msgspec.structs import replace
from sqlalchemy import select

from hub.clock import localtime
from office.decisions.library.tables import other_texts
from office.decisions.record.resolutions.effect import Effects
from office.kit.changes import Change
from office.kit.roles import RECORD_KEEPERS
from office.public.publishing import editions
from office.public.publishing.resolutions.drafts import Register, public_key
from office.public.publishing.resolutions.library_texts import flagged_paragraphs
from office.public.publishing.resolutions.offers import draft_of
from office.public.publishing.resolutions.shapes import RESOLUTIONS, PublishedResolution


def publish_replaced(tx: Change) -> None:
    """Publish the acts again whose text this change has replaced.

    If the user may not publish, or new personal data is found, that is left to the publishing page.
    Until then the portal shows the act without a text.
    """
    ids = tx.touched.get(other_texts.name)
    if not (ids and tx.request and tx.request.user.may(RECORD_KEEPERS)):
        return
    query = select(*other_texts.c["act", "text_digest", "paragraphs"])
    for key, digest, former in tx.connection.execute(query.where(other_texts.c.id.in_(ids))).all():
        _publish(tx, key, digest, former)


def _publish(tx: Change, act: str, former_digest: str, former: list[str]) -> None:
    """Publish a public act with its new text, unless that has flagged words that are new."""
    key = public_key(tx.connection, Effects(tx.connection, [act]).known[act])
    edition = editions.one(tx.connection, RESOLUTIONS, key, tx.now, PublishedResolution)
    register = Register(tx.connection, localtime(tx.now).date(), [key])
    if not (edition and edition.content.text_digest and key in register.open):
        return
    # What was typed for the portal since the last edition is not published along with it.
    typed = "title_en", "guidance", "wordings", "tasks", "field"
    content = replace(
        register.heading(key), **{name: getattr(edition.content, name) for name in typed}
    )
    accepted = {edition.content.title}
    if edition.content.text_digest == former_digest:
        accepted.update(former)
    if accepted.issuperset(flagged_paragraphs(tx.connection, content, act)):
        editions.publish(tx, RESOLUTIONS, key, draft_of(content))
