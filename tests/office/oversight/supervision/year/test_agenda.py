"""The council's programme goes to a session as a draft resolution, and returns adopted."""

import pytest
from sqlalchemy import select

from hub.app.operations import enrol
from hub.auth.audit import ActingUser
from hub.clock import localtime
from hub.meeting.kinds import ItemKind
from office.decisions.record.resolutions.store import subject_of
from office.kit.changes import change
from office.kit.files.content import read_stored_file
from office.oversight.supervision.tables import supervisions
from office.papers.outgoing import operations
from office.papers.outgoing.series import next_number
from office.papers.outgoing.submission import Submission, submit
from office.sessions.documents.tables import documents, renditions, versions
from office.text.official.document import Signer
from tests.hub.meeting.sentences import CLERK
from tests.office.oversight.ledger import hall
from tests.office.oversight.ledger.followup.helpers import plan_meeting
from tests.office.oversight.supervision.helpers import PATH
from tests.office.oversight.supervision.year.helpers import WATER, decide, propose
from tests.office.secretariat import read_pdf
from tests.office.sessions.documents.papers import papers_in

COUNCIL = f"{PATH}/programmes/2100/council"
DAYS = {"first_day": "1/3/2100", "last_day": "1/6/2100"}


@pytest.mark.long
def test_the_draft_gets_one_item_and_its_resolution_opens_the_supervisions(office):
    hall.hold(office.hub.engine)
    plan_meeting(office, "Kỳ họp thứ 32", "2099-12-09", "Khai mạc")
    enrol(office.hub.doors, office.meeting(), office.hub.clock.now())
    with papers_in(office.hub.data) as papers:
        office.hub.start()
        clerk = office.visitor(CLERK)
        for id, title in enumerate((WATER, "Chợ dân sinh"), 1):
            propose(clerk, COUNCIL, title=title, **DAYS)
            decide(clerk, COUNCIL, id)
            page = clerk.open(COUNCIL).text
            for _ in range(2):
                clerk.page = page
                assert clerk.fill_in(f"{COUNCIL}/agenda", session="2").status_code == 303
        meeting = office.meeting(2)
        [item] = (one for one in meeting.items.values() if one.kind is ItemKind.DRAFT_RESOLUTION)
        query = select(documents.c.id, documents.c.item, renditions.c.source).select_from(
            versions.join(documents).join(renditions)
        )
        with papers.office.connect() as connection:
            first, second = connection.execute(query.order_by(versions.c.id)).all()
        assert first[:2] == second[:2] == (1, item.id)
        words = " ".join(read_pdf(read_stored_file(papers.settings, second.source), "-raw").split())
        assert "2. Giám sát chuyên đề: “Chợ dân sinh”" in words

        resolution = Submission(
            subject=subject_of(2, item.id),
            series="resolution",
            title="về giám sát",
            place="",
            link="",
            pdf=second.source,
            docx=second.source,
            signers=(Signer("chair", "CHỦ TỊCH", "Hồ Văn Ký", ""),),
            recipients=(),
        )
        with change(papers.office, ActingUser(CLERK, ""), office.hub.clock.now()) as tx:
            paper = submit(tx, resolution, CLERK)
            number = next_number(tx.connection, "resolution", localtime(tx.now).date())
            operations.number_on_paper(tx, paper, number)
            operations.issue_scan(tx, paper, second.source)
            titles = tx.connection.scalars(select(supervisions.c.title)).all()
        assert titles == [WATER, "Chợ dân sinh"]
        assert "01/NQ-HĐND" in clerk.open(COUNCIL).text
