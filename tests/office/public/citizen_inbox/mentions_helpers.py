"""What `test_mentions.py` shares with other tests."""

import re

from sqlalchemy import select

from db.tables import office as metadata
from office.casework.petitions import store as register
from office.casework.petitions.evaluation.operations import judge
from office.casework.petitions.tables import answers
from office.public.delegate_messages import operations as messages
from office.public.delegate_messages import queries
from office.public.delegate_messages.rules import TRACK
from office.public.publishing import editions
from office.public.publishing.petitions.drafts import drafts
from office.public.publishing.petitions.offers import draft_of
from office.public.submissions import store
from office.public.submissions.codes import code_of
from tests.office.public.citizen_inbox.views_helpers import KEY
from tests.portal.contact.citizen import took

VISIT = "Sở đã đến nhà ông Hoàng Văn Cú, 9 Bến Đò, bị bệnh tiểu đường. Cầu đã sửa."


def petition(citizen, sender, text="Sửa cầu.") -> str:
    item = citizen.send("petition", text=text, **sender)
    took(citizen.house.clerk, item, "petition", text="Sửa cầu.")
    return citizen.code


def message(street, sender, *, taken_up=True) -> str:
    settings, content = street.house.doors.settings, store.Content(text="Thư riêng", **sender)
    with street.change() as tx:
        new = store.NewSubmission(track=TRACK, key=KEY, content=content, language="vi", at=tx.now)
        id = store.add(tx.connection, store.key_of(settings), new)
        messages.assign(tx, id, "key", "Nguyễn Văn Năm")
        if taken_up:
            row = queries.find(tx.connection, id)
            messages.take_up_as_petition(tx, settings, row, "Vá mặt cầu.", "Đông")
    return code_of(settings, id)


def accept(street, text=VISIT, petition=1, remark="") -> None:
    blank = dict.fromkeys(("owner", "claim", "claim_reason", "verdict", "notation"), "")
    with street.change() as tx:
        register.amend(tx, petition, state="answered", body="Sở Y tế", sent_on=street.today)
        said = {"body": "Sở Y tế", "text": text, "day": street.today}
        tx.insert(answers, petition=petition, state="sent", **said, **blank)
        judge(tx, petition, street.today, result="resolved", result_due=None, remark=remark)


def publish(street) -> None:
    with street.change() as tx:
        editions.publish(tx, "petitions", "KN-0001", draft_of(drafts(tx.connection)[-1]))


def tables_with(house, pattern: str) -> list[str]:
    with house.office.connect() as connection:
        return [
            table.name
            for table in metadata.tables.values()
            if re.search(pattern, str([*map(tuple, connection.execute(select(table)))]))
        ]
