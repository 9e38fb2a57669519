"""A resolution that an old journal leaves on an annulled vote goes no further."""

import pytest
from msgspec.structs import replace

from hub.batch import EMPTY_CHECKPOINT, PendingCommand
from hub.clock import localtime
from hub.errors import UserError
from hub.meeting.base import CommandContext
from hub.meeting.votes import vote_results
from hub.meeting.votes.vote_results import AnnulVote
from hub.writer import JournalWriter
from nghitruong.demo.screen import Refusal
from office.papers.outgoing import operations
from office.papers.outgoing.series import next_number
from office.papers.outgoing.store import find_paper
from tests.hub.meeting.sentences import CHAIR
from tests.office.decisions.record.resolutions import council
from tests.office.decisions.record.resolutions.council import page_of, settled, stages

pytestmark = [pytest.mark.slow, pytest.mark.timeout(240)]
RELIEF = "Miễn nhiệm chức vụ Ủy viên UBND tỉnh đối với ông Lê Văn Hùng"


@pytest.fixture
def voted(office, papers):
    title, plan = f"Nghị quyết về việc {RELIEF}", council.planned()
    items = tuple(replace(it, title=title) if it.id == "staff" else it for it in plan.items)
    votes = *council.voted(RELIEF, "minutes"), *council.voted(title, "staff")
    office.hub.prepare(replace(plan, items=items), *list(council.script())[:2], *votes)


def annul_as_an_earlier_release(office, monkeypatch):
    monkeypatch.setattr(vote_results, "refuse_overturning", lambda *_: None)
    vote = next(one for one in office.meeting().votes.values() if one.title == RELIEF)
    command = AnnulVote(vote=vote.id, reason="Nhầm")
    pending = PendingCommand(
        CommandContext(CHAIR, office.hub.clock.now()), "f" * 32, command, lambda _: None
    )
    scribe = JournalWriter(1, office.hub.engine, lambda *_: None, lambda *_: None)
    scribe.write(EMPTY_CHECKPOINT, [pending])
    scribe.close()
    with pytest.raises(Refusal, match="vote_annulled"):  # the running hub catches up
        council.annul(office, RELIEF)


def test_it_is_neither_issued_nor_submitted_again(office, papers, secretary, monkeypatch):
    settled(secretary)
    council.give_text(secretary, "staff", council.SHORT)
    assert council.submit(secretary, "staff") == "Waits for certification"
    with pytest.raises(Refusal, match="later_vote_depends"):
        council.annul(office, RELIEF)
    paper, today = council.paper_of(papers, "staff"), localtime(office.hub.clock.now()).date()
    with papers.change() as tx:
        operations.number_on_paper(tx, paper.id, next_number(tx.connection, paper.series, today))
        numbered = find_paper(tx.connection, paper.id)
    operations.check_issuing(papers.office, papers.settings, numbered)

    annul_as_an_earlier_release(office, monkeypatch)

    with pytest.raises(UserError, match="groundless"):
        operations.check_issuing(papers.office, papers.settings, numbered)
    assert "annul the document" in settled(secretary, page_of("staff"))
    with papers.change() as tx:
        operations.annul(tx, paper.id, "Mất căn cứ")
    assert stages(secretary)["staff"] == "Rests on an annulled or replaced result"
    assert f"That is the result of “{RELIEF}”" in settled(secretary, page_of("staff"))
    assert 'value="confirm"' not in secretary.page
    assert "Submit for certification" not in secretary.text()
