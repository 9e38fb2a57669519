"""Selects the drafts together with their agenda items."""

from sqlalchemy import ColumnElement, Text, cast, func, literal, select

from office.agenda.links import item_column
from office.record.life.tables import drafts

KEY = "draft:"  # with its id, a draft's subject
# Empty if it has none in its session.
DRAFT_ITEM: ColumnElement[str] = func.coalesce(
    item_column(literal(KEY) + cast(drafts.c.id, Text), drafts.c.session), ""
)
DRAFTS_WITH_ITEMS = select(
    *(column for column in drafts.c if column.name != "item"), DRAFT_ITEM.label("item")
)
