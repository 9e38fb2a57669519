"""Takes a working copy from its first words to the portal."""

from collections.abc import Collection, Iterable

from msgspec.structs import asdict
from sqlalchemy import Connection, select

from hub.errors import UserError
from office.decisions.record.transcripts.erasure import OVERWRITE
from office.kit.changes import Change
from office.kit.jobs import enqueue
from office.kit.notices import notify
from office.kit.rights.departures import owner_or_clerks
from office.public.news.public import PAGES
from office.public.news.queries import PATH, article_of, edition_key, edition_of, is_on_portal
from office.public.news.tables import ArticleDraft, ArticleText, State, drafts
from office.public.publishing import editions
from office.public.publishing.secrecy import refuse_secrets

_BLANK: dict[str, object] = {
    "title": "", "summary": "", "category": "", "body": "", "editor": "", "remark": "",
    "agenda_items": [], "votes": [], "publish_at": None,
}  # fmt: skip


def create(
    connection: Connection,
    kind: str,
    now: int,
    text: ArticleText,
    *,
    editor: str = "",
    source: str | None = None,
    state: State = State.DRAFT,
) -> int:
    row = _BLANK | asdict(text)
    row.update(kind=kind, state=state, updated_at=now, editor=editor, source=source)
    return int(connection.execute(drafts.insert().values(row).returning(drafts.c.id)).scalar_one())


def update(connection: Connection, id: int, **values: object) -> None:
    connection.execute(drafts.update().filter_by(id=id).values(values))


def edit(tx: Change, draft: ArticleDraft, text: ArticleText) -> None:
    """Save changes to a working copy.

    A changed text needs approval again. The portal keeps what was approved before.
    """
    values = asdict(text)
    if any(getattr(draft, name) != value for name, value in values.items()):
        # The to-do for an annulled vote stays until the correction is sent for approval.
        state = State.OUTDATED if draft.state == State.OUTDATED else State.DRAFT
        update(
            tx.connection, draft.id, **values, state=state, editor=tx.by.actor, updated_at=tx.now
        )


def submit(tx: Change, draft: ArticleDraft, publish_at: int, approvers: Iterable[str]) -> None:
    if draft.state == State.REVIEW:
        return
    update(
        tx.connection,
        draft.id,
        state=State.REVIEW,
        remark="",
        editor=draft.editor or tx.by.actor,
        publish_at=publish_at if publish_at > tx.now else None,
    )
    for person in approvers:
        if person != draft.editor:
            notify(
                tx.connection, person, "news.notice_submitted", tx.now, link=f"{PATH}/{draft.id}"
            )


def send_back(tx: Change, draft: ArticleDraft, remark: str) -> None:
    if draft.state == State.RETURNED and draft.remark == remark:
        return
    if draft.state != State.REVIEW:
        raise UserError("news.not_in_review")
    if not remark:
        raise UserError("news.remark_needed")
    update(tx.connection, draft.id, state=State.RETURNED, remark=remark)
    for person in owner_or_clerks(tx, draft.editor):
        notify(tx.connection, person, "news.notice_returned", tx.now, link=f"{PATH}/{draft.id}")


def approve(tx: Change, draft: ArticleDraft, shows_at: int = 0) -> None:
    """Publish a working copy as a new edition, now or from `shows_at`."""
    edition = edition_of(draft, article_of(tx.connection, draft))
    refuse_secrets(tx.connection, edition)
    editions.publish(tx, draft.kind, edition_key(draft), edition, shows_at)
    update(tx.connection, draft.id, state=State.APPROVED, remark="", publish_at=None)


def take_down(tx: Change, draft: ArticleDraft, *, only_waiting: bool) -> None:
    """Withdraw an article from the portal, or only the version that waits for its hour."""
    (editions.call_off if only_waiting else editions.withdraw)(tx, draft.kind, edition_key(draft))
    if draft.state in (State.APPROVED, State.OUTDATED):
        update(tx.connection, draft.id, state=State.DRAFT)


def delete(tx: Change, draft: ArticleDraft) -> None:
    """Blank a working copy that is not on the portal."""
    if is_on_portal(tx.connection, draft, tx.now):
        raise UserError("news.withdraw_first")
    source = None if draft.kind == PAGES else draft.source  # a ready page is on offer again
    update(tx.connection, draft.id, **_BLANK, state=State.DELETED, source=source)


def on_made_secret(tx: Change, session: int, items: Collection[str]) -> None:
    """Erase the working copies that report an item. Publishing erases their editions."""
    rows = tx.connection.execute(select(*drafts.c["id", "agenda_items"]).filter_by(session=session))
    if secret := [row.id for row in rows if not set(items).isdisjoint(row.agenda_items)]:
        for id in secret:
            update(tx.connection, id, **_BLANK, state=State.DELETED)
        enqueue(tx.connection, OVERWRITE)
