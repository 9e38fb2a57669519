"""What `test_answers.py` shares with other tests."""

from datetime import date
from io import BytesIO

from office.casework.petitions import store as register
from office.casework.petitions.evaluation.operations import judge
from office.casework.petitions.tables import answers
from office.kit.files.attachments import attach
from office.kit.files.content import save_file
from tests.portal.contact.citizen import PDF
from tests.portal.phone.land import from_camera


def accept_answer(street) -> list[str]:
    """Return the digests of the answer's photo and PDF."""
    house, today = street.house, street.today
    files = [
        save_file(house.office, house.doors.settings, BytesIO(content), house.now)
        for content in (from_camera(400), PDF)
    ]
    blank = dict.fromkeys(("owner", "claim", "claim_reason", "verdict"), "")
    said = {"body": "Sở Xây dựng", "notation": "5/SXD", "text": "Đã có vốn.", "day": today}
    with street.change() as tx:
        register.amend(tx, 1, state="answered", body=said["body"], sent_on=today)
        answer = tx.insert(answers, petition=1, state="sent", **said, **blank)
        for file in files:
            attach(tx, answers.name, answer, file, "tep")
        judge(tx, 1, today, result="planned", result_due=date(2027, 6, 30), remark="")
    return files
