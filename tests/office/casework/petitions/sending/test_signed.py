"""A letter of transfer goes out under a digital signature and the council's seal."""

import pytest

from office.casework.petitions.sending import views
from office.casework.petitions.sending.submission import Sender
from office.papers.signing.verification import check_pdf
from tests.office.casework.petitions.sending.desk import Desk
from tests.office.papers.signing.authority import Authority
from tests.office.papers.signing.bureau import CHAIR, ISSUE, SIGN, Bureau, with_file
from tests.office.papers.signing.papers import COUNCIL


@pytest.mark.long
@pytest.mark.parametrize("office_url", [""])
@pytest.mark.usefixtures("bundled")
def test_the_body_gets_the_letter_that_was_signed(backoffice, tmp_path, monkeypatch) -> None:
    sender = Sender(f"{COUNCIL} Nghệ An", "", CHAIR.name, CHAIR.person)
    monkeypatch.setattr(views, "sender_of", lambda *_: sender)  # this house has no session
    (folder := tmp_path / "authority").mkdir()
    with Authority(folder).serving() as authority:
        bureau, desk = Bureau(backoffice, authority), Desk(backoffice)
        paper = desk.submit(own := desk.add("Thiếu bác sĩ."))
        for visitor, step, name in ((bureau.chair, SIGN, "chair"), (desk.clerk, ISSUE, "seal")):
            assert desk.read(own, "state") == ("classified",)
            visitor.follow(with_file(visitor, f"{step}?paper={paper}", authority.file(name)))
        assert desk.read(own, "state", "transfer") == ("sent", paper)
        letter = desk.official().open(f"/office/answers/{own}/letter").content
        assert check_pdf(letter, bureau.settings).verdict == "valid"
