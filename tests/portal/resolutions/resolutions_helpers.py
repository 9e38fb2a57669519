"""What `test_resolutions.py` shares with other tests."""

import io
from datetime import date

from office.decisions.record.resolutions.store import store_text
from office.kit.files.content import save_file
from office.papers.outgoing.tables import outgoing
from tests.office.kit.files.sending import PDF
from tests.office.oversight.ledger import hall

DAY, KEY = date(2025, 7, 15), "01-nq-hdnd-2025"
PAGE = f"/resolutions/{KEY}"


def issue(street, item: str, title: str, **more) -> int:
    house = street.house
    made = hall.issue(house.office, item, effective=DAY, normative=False, **more)
    pdf = save_file(house.office, house.doors.settings, io.BytesIO(PDF), house.now)
    with street.change() as tx:
        tx.update(outgoing, made, notation=f"{made:02}/NQ-HĐND", day=DAY, pdf=pdf)
        store_text(tx.connection, made, title=title)
    return made
