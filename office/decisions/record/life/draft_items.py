"""Selects the drafts together with their agenda items."""

from sqlalchemy import ColumnElement, Text, cast, func, literal, select

from office.decisions.record.life.rules import DraftState
from office.decisions.record.life.tables import drafts
from office.planning.agenda.links import item_column
from office.planning.agenda.tables import links
from office.sessions.documents.rules import Kind
from office.sessions.documents.tables import documents

KEY = "draft:"  # with its id, a draft's subject
_SUBJECT = literal(KEY) + cast(drafts.c.id, Text)
# The id of a draft's agenda item; empty if it has none in its session.
DRAFT_ITEM: ColumnElement[str] = func.coalesce(item_column(_SUBJECT, drafts.c.session), "")
DRAFTS_WITH_ITEMS = select(
    *(column for column in drafts.c if column.name != "item"), DRAFT_ITEM.label("item")
)

_IS_WITHDRAWN = drafts.c.state.in_((DraftState.WITHDRAWN, DraftState.REFUSED))
_LINKED = drafts.join(links, links.c.subject == _SUBJECT)
# Every item that a withdrawn draft has had, also in a session from which it was postponed.
_LEFT = (
    select(*links.c["session", "item"], drafts.c.reason)
    .select_from(_LINKED)
    .where(_IS_WITHDRAWN)
    .union(select(*drafts.c["former_session", "former_item", "reason"]).where(_IS_WITHDRAWN))
    .subquery()
)
_TAKEN_OVER = (
    select(links.c.id)
    .select_from(_LINKED)
    .where(~_IS_WITHDRAWN, links.c.session == _LEFT.c.session, links.c.item == _LEFT.c.item)
    .correlate(_LEFT)
    .exists()
)
_PAPER = documents.alias("paper_of_draft")
# The documents of withdrawn and refused drafts. A signed resolution is no longer a draft's paper.
WITHDRAWN_DRAFTS_PAPERS = (
    select(_PAPER.c.id.label("document"), _LEFT.c.reason)
    .join_from(
        _LEFT, _PAPER, (_PAPER.c.session == _LEFT.c.session) & (_PAPER.c.item == _LEFT.c.item)
    )
    .where(_LEFT.c.item != "", _PAPER.c.kind != Kind.RESOLUTION, ~_TAKEN_OVER)
)
