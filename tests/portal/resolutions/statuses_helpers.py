"""What `test_statuses.py` shares with other tests."""

from lxml import html
from sqlalchemy import select

from office.decisions.library.listing import list_passages
from office.decisions.library.review import confirm_relations
from office.decisions.record.life.tables import links
from tests.office.public.publishing.plants.library import import_act

KEY, AMENDING = "01-2024-nq-hdnd-n1", "77-2024-nq-hdnd-n2"
PAGE, CITED = f"/resolutions/{KEY}", "Nghị quyết số 01/2024/NQ-HĐND"


def change(street, number, order):
    with street.change() as tx:
        import_act(tx, number, "Về một số quy định", f"Điều 1. {order}")
        confirm_relations(tx, tx.connection.scalars(select(links.c.id)).all())


def ask(street, question):
    return list_passages(street.house.office, street.house.doors.settings, question)


def text_at(visitor, path, id):
    return html.fromstring(visitor.open(path).text).get_element_by_id(id).text_content()
