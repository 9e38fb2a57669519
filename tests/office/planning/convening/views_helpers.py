"""What `test_views.py` shares with other tests."""

from office.sessions.documents.tables import paper_items
from tests.office.secretariat import ONE
from tests.office.sessions.documents.papers import papers_in
from tests.office.sessions.members.council import council
from tests.support.days import day_ahead

NOTICE, OWN, ADDRESSES = f"{ONE}/convening", "/my/convening/1", f"{ONE}/addresses"
TEMPLATE = "/office/convening/template"


def opened(office, *script, days=25, **settings):
    told = {"language": "vi", **settings}
    office.hub.environment |= {f"NGHITRUONG_{name.upper()}": str(it) for name, it in told.items()}
    office.opens(council(day_ahead(days)), *script)
    with papers_in(office.hub.data) as papers, papers.change() as tx:
        tx.insert(paper_items, session=1, item="6")
    return office.visitor("C1")


def page(visitor, path):
    assert visitor.open(path).status_code == 200, visitor.text()
    return visitor.text()
