"""Who has not opened a draft before its vote, and the reminder through a real mail server."""

from collections.abc import Iterator

import pytest
from msgspec.structs import replace

from db.engine import write
from hub.meeting.kinds import ItemKind
from hub.meeting.personnel.elections import PlanElection
from hub.meeting.state.vote_state import THE_DRAFT
from hub.meeting.votes.vote_start import PrepareVote
from office.kit.notices.mail import MAIL
from office.kit.notices.tables import mailbox
from office.sessions.documents.dossiers.audience import before_votes
from office.sessions.documents.dossiers.folders import Folder, documents_where
from office.sessions.documents.dossiers.timeline import timeline_of
from office.sessions.documents.rules import Kind
from office.sessions.documents.tables import documents, openings
from tests.hub.meeting.electing import CHIEF, Electing
from tests.hub.meeting.sentences import CLERK, DELEGATES
from tests.hub.meeting.voting import PRESENT_80, Voting
from tests.office.kit.notices.helpers import ADDRESS, MailServer
from tests.office.secretariat import Secretariat
from tests.office.sessions.documents.dossiers.sittings import LIST, PAGE, programme, rows, work_off
from tests.office.sessions.documents.papers import Papers


@pytest.fixture
def server(office: Secretariat) -> Iterator[MailServer]:
    with MailServer() as server:
        server.start()
        office.hub.environment |= {
            f"NGHITRUONG_SMTP_{name.upper()}": str(getattr(server.settings, f"smtp_{name}"))
            for name in ("host", "port", "security", "from")
        }
        yield server


@pytest.fixture
def draft(papers: Papers) -> int:
    """A second version that all but A84, who has an address, and A85 have opened."""
    first = papers.add(PAGE, item="3", kind=Kind.DRAFT_RESOLUTION, title="Học phí")
    draft, _ = papers.revise(first, PAGE), papers.add(PAGE, item="2", kind=Kind.REPORT)
    annex = papers.add(PAGE, item="3", kind=Kind.ANNEX, to=["A5", "I1"])
    seen = [(first, "A84"), (annex, "A5"), (annex, "C1"), (draft, "I1")]
    seen += [(draft, who) for who in DELEGATES[:83]]
    with write(papers.office) as connection:
        connection.execute(openings.insert(), [{"version": v, "person": p} for v, p in seen])
        box = {"address": ADDRESS, "language": "vi", "muted": ""}
        connection.execute(mailbox.insert(), [box | {"person": who} for who in ("A5", "A84")])
    return draft


@pytest.mark.slow
def test_those_who_have_not_opened_the_draft_are_named_and_reminded_once(
    office: Secretariat, papers: Papers, server: MailServer, draft: int
) -> None:
    clerk = office.opens(programme()).visitor("C1")
    assert "before its vote: 2" in clerk.open("/office").text
    assert rows(clerk, "?view=unopened") == [draft]
    assert "1/2 opened" in clerk.open(f"{LIST}/items/3").text
    clerk.open(at := f"{LIST}/versions/{draft}/unopened")
    assert "The draft resolution is still unopened by 2" in clerk.text()
    assert "(1): Nguyễn Văn A85." in clerk.text()
    clerk.follow(clerk.send(at))
    assert clerk.send(at).status_code == 400
    assert "just been sent" in clerk.refusal()
    work_off(papers, MAIL, server.settings)
    (mail,) = server.mails
    assert f"/tablet?version={draft}" in mail.get_content()
    assert "Học phí" not in mail.get_content() + mail["subject"]


def test_a_draft_waits_for_its_readers_only_until_the_result_is_declared(papers: Papers) -> None:
    papers.add(PAGE, item="3", kind=Kind.DRAFT_RESOLUTION)
    with papers.office.connect() as connection:
        filed = documents_where(connection, documents.c.item == "3")
    hall = Voting().here(PRESENT_80)
    item = hall.meeting.items["3"]
    folder = Folder(id="3", item=item, number=3, documents=filed, withheld="", missing=None)

    def seen() -> tuple[int, list[str]]:
        open_steps = [step.name for step in timeline_of(hall.meeting, folder) if not step.done]
        return len(before_votes(hall.meeting, [folder])), open_steps

    assert seen() == (1, ["vote"])
    hall.opened(item="3").pressed(PRESENT_80).closed().declared()
    assert seen() == (0, [])


@pytest.mark.parametrize(("to", "step"), [(None, "issue"), (["A5"], "issue_named")])
def test_a_decided_draft_is_called_sent_to_the_delegates_only_if_it_is_for_all(
    papers: Papers, to: list[str] | None, step: str
) -> None:
    papers.add(PAGE, item="3", kind=Kind.DRAFT_RESOLUTION, to=to)
    with papers.office.connect() as connection:
        filed = documents_where(connection, documents.c.item == "3")
    hall = Voting().here(PRESENT_80)
    hall.opened(item="3").pressed(PRESENT_80).closed().declared()
    item = hall.meeting.items["3"]
    folder = Folder(id="3", item=item, number=3, documents=filed, withheld="", missing=None)
    assert timeline_of(hall.meeting, folder)[-2][:2] == (step, True)


def test_an_election_does_not_decide_the_draft_that_confirms_it(papers: Papers) -> None:
    hall = Electing().here(PRESENT_80)
    hall.election_id = hall.meeting.next_id
    item = replace(hall.meeting.items["3"], title="Bầu Chủ tịch UBND", kind=ItemKind.PERSONNEL)
    hall.meeting = replace(hall.meeting, items=hall.meeting.items | {"3": item})
    hall.ask(CLERK, PlanElection(title=item.title, posts=(CHIEF,), item="3"))
    papers.add(PAGE, item="3", kind=Kind.DRAFT_RESOLUTION)
    with papers.office.connect() as connection:
        filed = documents_where(connection, documents.c.item == "3")
    folder = Folder(id="3", item=item, number=3, documents=filed, withheld="", missing=None)

    hall.named("ct", "An").listed()
    hall.asked(replace(hall.ballot("ct"), item="3")).let_open().result(y=60)
    assert timeline_of(hall.meeting, folder)[-1][:2] == ("vote", False)
    hall.asked(
        PrepareVote(
            title="Nghị quyết xác nhận kết quả bầu Chủ tịch UBND", item="3", about=THE_DRAFT
        )
    )
    hall.let_open().pressed(PRESENT_80).closed().declared()
    assert timeline_of(hall.meeting, folder)[-1][:2] == ("vote", True)


@pytest.mark.slow
def test_all_have_opened_it_is_said_of_one_version_and_never_of_nobody(
    office: Secretariat, papers: Papers
) -> None:
    first = papers.add(PAGE, item="3", to=["A5"])
    clerk = office.opens(programme()).visitor("C1")

    def said(version: int) -> list[bool]:
        page = clerk.open(f"{LIST}/versions/{version}/unopened").raise_for_status().text
        return [words in page for words in ("All have opened it", "Every recipient has opened")]

    with write(papers.office) as connection:
        connection.execute(openings.insert().values(version=first, person="A5"))
    assert said(first) == [True, True]
    assert said(papers.revise(first, PAGE)) == [False, False]
    assert said(papers.add(PAGE, item="3", to=["left-the-session"])) == [False, False]
