"""A receipt shows no other sender's name, even if staff have typed it into an answer."""

from tests.simulation.council import Council
from tests.simulation.marks import marks_in, name_mark
from tests.simulation.people import CITIZEN
from tests.support.form_walk import Page


def check_receipts(council: Council) -> None:
    secrets, citizen = council.secrets, council.people.present[CITIZEN]
    known = secrets.quoted & secrets.known_names(council.clock.now)
    # A report's code is public, and so is what it opens.
    codes = [code for code in secrets.receipts if code.startswith("YK")] if known else []
    for code in codes:
        receipt = Page(citizen.browser.post("/look-up", data={"code": code}))
        for mark in sorted(marks_in(receipt.text) & known - {name_mark(secrets.receipts[code])}):
            council.report("leak: another sender's name on a receipt", f"{code} shows {mark}")
