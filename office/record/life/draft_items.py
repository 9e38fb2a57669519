"""Selects the drafts together with their agenda items.

A draft is a resolution or report on its way to a session. Its subject, such as `draft:12`, is the
key under which it is placed on an agenda.
"""

from sqlalchemy import ColumnElement, Text, cast, func, literal, select

from office.agenda.links import item_column
from office.record.life.tables import drafts

KEY = "draft:"  # with its id, a draft's subject
# The id of a draft's agenda item; empty if it has none in its session.
DRAFT_ITEM: ColumnElement[str] = func.coalesce(
    item_column(literal(KEY) + cast(drafts.c.id, Text), drafts.c.session), ""
)
DRAFTS_WITH_ITEMS = select(
    *(column for column in drafts.c if column.name != "item"), DRAFT_ITEM.label("item")
)
