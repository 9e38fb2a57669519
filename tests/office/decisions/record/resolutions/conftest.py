"""The council's hub, with the drafts that its delegates had."""

import pytest

from hub.auth.audit import ActingUser
from hub.auth.service import MINUTE
from hub.meeting.base import SECOND
from office.kit.changes import change
from tests.office.decisions.record.resolutions import council
from tests.office.sessions.documents.papers import papers_in


@pytest.fixture
def papers(office):
    with papers_in(office.hub.data) as made:
        yield made


@pytest.fixture
def voted(office, papers):
    now, clerk = office.hub.clock.now(), ActingUser("C1", "")
    papers.change = lambda: change(papers.office, clerk, now - MINUTE)
    first = council.draft(papers, "aid", "Điều 1. Bản cũ.")
    voted_on = papers.revise(first, [council.DRAFT])
    papers.withdraw(papers.revise(first, ["Điều 1. Bản đã thu hồi."]))
    council.draft(papers, "roads", council.SHORT, to=["A4"])
    council.draft(papers, "budget", "Điều 1. Dự toán\n1. Duy tu 412 tỷ đồng.\n2. Mua ô tô.")
    office.hub.prepare(council.planned(), *council.script())
    papers.change = lambda: change(papers.office, clerk, office.hub.clock.now() + SECOND)
    papers.revise(voted_on, ["Điều 1. Bản sau biểu quyết."])


@pytest.fixture
def secretary(office, voted):
    office.hub.start()
    visitor = office.visitor("S1")
    visitor.browser.cookies.set("nt-language", "en")
    return visitor
