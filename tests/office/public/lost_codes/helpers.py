"""What `test_views.py` shares with other tests."""

from tests.office.papers.registers.desk import fill
from tests.portal.contact.citizen import SENDER

PATH, KEY, NOTHING = "/office/lost-codes", "k" * 32, "Không tìm thấy"


def reissue(clerk, subject, check="call_back", **typed):
    return fill(clerk, PATH, subject=subject, identity_check=check, **SENDER | typed)
