"""Only the adopted paper is signed, and only while its vote stands."""

import pytest

from db.engine import write
from hub.auth.audit import ActingUser
from hub.auth.service import MINUTE
from hub.errors import UserError
from hub.meeting.base import HUB_ACTOR
from hub.meeting.state.vote_state import VoteText
from hub.meeting.votes.texts import RecordVoteTexts
from office.decisions.record.loader import account_in
from office.decisions.record.resolutions.sync import WATCH, follow
from office.decisions.record.resolutions.tables import resolutions, texts
from office.kit.changes import change
from office.kit.files.content import save_file
from office.kit.fingerprints import fingerprint_of
from office.kit.jobs.tables import jobs
from office.sessions.documents.pipeline.erasure import erase
from office.sessions.documents.tables import renditions
from tests.office.decisions.record.resolutions import council
from tests.office.decisions.record.resolutions.certifying_helpers import SIGNING, printed
from tests.office.decisions.record.resolutions.council import act, page_of, settled, sheet, stages
from tests.office.decisions.record.resolutions.details_helpers import TITLE, TO, word_draft
from tests.office.papers.registers.desk import open_paper

pytestmark = [pytest.mark.slow, pytest.mark.timeout(240)]
OPEN, DIFFERENCE = "Points to settle: 1", f"{page_of('fees')}/difference"


@pytest.fixture
def voted(office, papers):
    """The vote names version 1, a Word file, although version 2 was issued before it opened."""
    papers.change = lambda: change(
        papers.office, ActingUser("C1", ""), office.hub.clock.now() - MINUTE
    )
    first = council.draft(papers, "fees", "Điều 1. Một.")
    content = word_draft("Nghị quyết này có hiệu lực từ ngày 20/7/2025.")
    run(
        papers,
        renditions.update().values(source=save_file(papers.office, papers.settings, content, 1)),
    )
    papers.revise(first, ["Điều 1. Bản khác."])
    named = (VoteText(item="fees", document=1, version=first, number=1),)
    prepare, *vote = council.voted(council.TITLES["fees"], "fees")
    record = HUB_ACTOR, lambda m: RecordVoteTexts(vote=m.rooms["hall"].vote, texts=named)
    minutes = council.voted(council.TITLES["minutes"], "minutes")
    office.hub.prepare(
        council.planned(), *list(council.script())[:2], prepare, record, *vote, *minutes
    )


def run(papers, statement):
    with write(papers.office) as connection:
        connection.execute(statement)


def test_the_adopted_paper_is_signed_only_while_its_vote_stands(office, papers, secretary):
    assert "from 20/07/2025, before its vote" in settled(secretary, page_of("fees"))
    assert stages(secretary)["fees"] == OPEN
    assert not act(secretary, "fees", "confirm", reason="Theo nghị định")
    _compares_the_whole_paper(papers, secretary)
    assert council.submit(secretary, "fees") == SIGNING
    paper = council.paper_of(papers, "fees")
    assert all(words in printed(papers, paper) for words in (TITLE, *TO))
    _keeps_a_paper_of_an_earlier_release(papers)
    run(papers, jobs.update().filter_by(kind=WATCH.name).values(due_at=2**62))
    clerk = office.visitor("C1")
    open_paper(clerk, path := f"/office/outgoing/{paper.id}")
    council.annul(office, council.TITLES["fees"])
    assert clerk.send(f"{path}/do/number").status_code == 400
    with pytest.raises(UserError, match=r"cannot_sign|moved_on"):  # if the job was already running
        council.issue(papers, "fees")
    for _ in range(2):
        follow(papers.office, papers.settings, account_in(papers.settings, papers.office, 1), 1)
    assert council.paper_of(papers, "fees").state == "returned"
    assert settled(secretary, "/office/notices").count("The minutes changed after") == 1
    shown = settled(secretary, f"{council.ONE}/minutes")
    assert "The minutes changed after" in shown
    assert "version 1 of the draft" in shown


def _compares_the_whole_paper(papers, secretary):
    assert "Differences from" not in settled(secretary, DIFFERENCE)
    # As an earlier release left it.
    run(papers, texts.update().values(title="Quy định mức học phí", details=None))
    assert stages(secretary)["fees"] == OPEN
    assert "Differences from the draft: 1" in settled(secretary, DIFFERENCE)
    assert not act(secretary, "fees", "details", title=TITLE, recipients="Lưu: VT")
    assert f"missing: {TO[0]}; {TO[1]}." in settled(secretary, page_of("fees"))
    for key, text in sheet(secretary, "fees").items():
        if text.startswith(("Căn cứ", "Mầm non")):
            changed = text.replace("Giáo dục", "Giá").replace("120", "150")
            assert not act(secretary, "fees", "edit", f"?at={key}", text=changed, reason="Sửa")
    assert "Differences from the draft: 3" in settled(secretary, DIFFERENCE)
    assert not act(secretary, "fees", "details", recipients="\n".join(TO))


def _keeps_a_paper_of_an_earlier_release(papers):
    account = account_in(papers.settings, papers.office, 1)
    basis = fingerprint_of((account.drafts["fees"], [("votes", "", "votes")]))
    [kept] = council.found(papers, texts.select())
    run(papers, resolutions.update().values(submitted_on=basis))
    run(papers, texts.update().values(basis=basis, edits=[]))
    follow(papers.office, papers.settings, account, 1)
    with pytest.raises(UserError, match="unconfirmed"):
        council.issue(papers, "fees")
    run(papers, texts.update().values(edits=kept.edits))


def test_a_replacement_is_compared_with_the_voted_draft(office, papers, secretary):
    settled(secretary)
    council.give_text(secretary, "fees", "NGHỊ QUYẾT\nVề mua xe\nĐiều 1. Mua ô tô.")
    for _ in range(2):
        assert stages(secretary)["fees"] == "Points to settle: 2"  # text and title
        shown = settled(secretary, DIFFERENCE)
        assert all(it in shown for it in ("Differences from the draft", "90.000", "Bản giấy"))
        run(papers, texts.update().values(voted=None))  # as an earlier release left it
    for _ in range(2):
        assert not act(secretary, "fees", "confirm", reason="Chủ tọa đồng ý")
    assert council.submit(secretary, "fees") == SIGNING
    paper, chair = council.paper_of(papers, "fees"), office.visitor(council.CHAIR)
    chair.browser.cookies.set("nt-language", "en")
    for visitor, path in (
        (chair, f"signing/{paper.id}"),
        (chair, "signing/sign"),
        (secretary, f"outgoing/{paper.id}"),
    ):
        open_paper(visitor, f"/office/{path}")
        assert "replaced the voted draft with another text. Reason: “Bản giấy”" in visitor.text()
        assert DIFFERENCE in visitor.page
    erase(papers.office, papers.settings, 1)
    assert "90.000" not in str(council.found(papers, texts.select()))


def test_only_a_readable_voted_draft_is_called_equal(papers, secretary):
    settled(secretary)
    for version, equal in (("2", False), ("1", True)):
        secretary.open(source := f"{page_of('fees')}/source")
        secretary.fill_in(f"{source}?from=version", version=version, reason="Nhầm")
        assert ("supplied by the office" not in settled(secretary)) is equal
        assert ("equals the draft" in settled(secretary, DIFFERENCE)) is equal
    run(papers, renditions.update().values(state="failed"))
    council.give_text(
        secretary, "fees", f"NGHỊ QUYẾT\n{TITLE}\nĐiều 1. Một.\nNơi nhận:\n- Lưu: VT."
    )
    assert "The voted version cannot be read" in settled(secretary, page_of("fees"))
    assert "Not compared with the voted draft" in settled(secretary, DIFFERENCE)
