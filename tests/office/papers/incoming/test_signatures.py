"""The signatures of an attached PDF are checked by a job and told in plain words."""

import pytest

from hub.catalogue import text
from hub.clock import machine_time
from office.papers.signing.child_tasks import Occasion, sign_pdf
from office.papers.signing.keys.file import trial_key
from office.papers.signing.stamps import Holder, Look, Stamp
from tests.office.kit.register.stock import on_sqlite
from tests.office.papers.registers.desk import IN, arrive, attach, read
from tests.office.papers.signing.government import saved_again
from tests.office.papers.signing.papers import CHAIR, unsigned
from tests.office.papers.signing.verification_helpers import add_page, updated

pytestmark = pytest.mark.slow

TEST, CHANGED = (text("vi", f"signing.verdict_{it}") for it in ("test", "changed"))


@on_sqlite
def test_a_signed_pdf_names_its_signer_and_one_with_an_added_page_is_caught(backoffice):
    clerk, page = backoffice.clerk, f"{IN}/1"
    occasion = Occasion(Holder(CHAIR.name, True), machine_time(), backoffice.doors.settings)
    pdf = sign_pdf(
        unsigned(CHAIR), (Stamp(CHAIR.field, Look.PERSON),), trial_key(CHAIR.name), occasion
    )
    arrive(clerk)
    attach(backoffice, page, pdf)
    said = read(clerk, page)
    assert (TEST in said, CHAIR.name in said, CHANGED in said) == (True, True, False)
    assert f'class="key gold" href="{page}/assign"' in clerk.page
    attach(backoffice, page, saved_again(pdf), "Lưu lại.pdf")
    said = read(clerk, page)
    assert (said.count(text("vi", "signing.verdict_damaged")), CHANGED in said) == (2, False)
    assert f'class="key gold" href="{page}/return"' in clerk.page
    attach(backoffice, page, updated(pdf, add_page), "Thêm trang.pdf")
    assert CHANGED in read(clerk, page)
    assert f'class="key gold" href="{page}/return"' in clerk.page
    assert clerk.page.count("key gold") == 1
    clerk.follow(clerk.send(f"{page}/check"))
    assert CHANGED not in clerk.text()
    backoffice.work()
    assert CHANGED in read(clerk, page)
