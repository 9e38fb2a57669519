"""A meeting's question takes the same steps, and an objection reaches the Standing Committee."""

from datetime import timedelta
from types import SimpleNamespace

import pytest
from msgspec.structs import replace

from hub.auth.service import Door
from hub.errors import UserError
from hub.meeting.kinds import ItemKind
from hub.meeting.questioning.office_holders import ListOfficeHolder
from hub.meeting.questioning.question_groups import ProposeGroup
from hub.meeting.questioning.questions import AskInWriting, SortQuestion
from hub.meeting.questioning.written_answers import DeferAnswer
from hub.meeting.state.host_state import MeetingPurpose
from office.casework.tasks.tables import tasks
from office.kit.changes import change
from office.oversight.written_questions.tables import answers, questions
from office.sessions.documents.operations import mark_paper_item
from tests.hub.auth.hall import THE_HUB
from tests.hub.meeting.sentences import CLERK, plan
from tests.office.kit.files.sending import PDF
from tests.office.oversight.written_questions.asking import OFFICE, OWN, read, send
from tests.office.papers.paperwork.issuing import annul_paper, issue_paper
from tests.office.sessions.meetings.council import LEGAL, STANDING, Council, opening

QUESTIONING = {"purpose": MeetingPurpose.QUESTIONING, "agenda": ("Chất vấn về phí", "Kết luận")}


class SeatedCouncil(Council):
    """Has no roster, so its session's list says who the delegates are."""

    def meetings(self):
        return {1: self.office.meeting()}


def last(entries):
    return list(entries)[-1]


def test_only_the_standing_committee_invites_every_delegate_to_question(office):
    council = SeatedCouncil(office)
    planned = council.plan(STANDING, **QUESTIONING)
    delegates = {person.id for person in plan().people if person.mandate}
    assert {*planned.host.questioners, *planned.host.members} == delegates
    assert {person.id for person in planned.people if person.mandate} == {*planned.host.members}
    assert [item.kind for item in planned.items] == [ItemKind.QUESTIONING, ItemKind.OTHER]
    bare = council.plan(STANDING, **QUESTIONING | {"agenda": ()})
    assert [item.title for item in bare.items] == ["Chất vấn và trả lời chất vấn"]
    with pytest.raises(UserError, match="standing_questions"):
        council.plan(LEGAL, **QUESTIONING)


@pytest.mark.slow
@pytest.mark.timeout(120)
def test_a_guests_question_is_answered_contested_and_referred_to_the_session(office):
    office.hub.environment["NGHITRUONG_LANGUAGE"] = "vi"
    undated = tuple(replace(sitting, starts="", ends="") for sitting in plan().sittings)
    council = SeatedCouncil(office, plan(sittings=undated))
    planned = council.plan(STANDING, **QUESTIONING)
    held = office.hub.prepare(
        planned,
        (CLERK, ListOfficeHolder(person="X5", office="Chủ tịch", body="Ủy ban nhân dân")),
        (CLERK, ProposeGroup(title="Phí", respondents=("X5",), item="1")),
        ("A50", AskInWriting(to="X5", topic="Phí chợ", text="Vì sao tăng phí?")),
        (
            CLERK,
            lambda m: SortQuestion(
                question=last(m.questioning.questions), group=last(m.questioning.groups)
            ),
        ),
        *opening(planned),
        (CLERK, lambda m: DeferAnswer(question=last(m.questioning.questions))),
    )
    coming = council.planned(STANDING, starts=council.now + timedelta(days=9))
    office.hub.start()
    clerk, delegate = office.visitor(CLERK), office.visitor("A50", Door.SEAT)
    key = f"{held}-{last(office.meeting(held).questioning.questions)}"
    path = f"{OFFICE}/{key}"
    read(clerk, f"/office/sessions/{held}/questioning")
    assert path in clerk.page
    assert clerk.open(f"/office/sessions/{coming}/questioning").status_code == 404

    assert "Vì sao tăng phí?" in read(clerk, f"{path}/answer")
    answer = {"notation": "7/UBND", "day": f"{council.now:%d/%m/%Y}", "text": "Do chi phí tăng."}
    assert clerk.hand_in(f"{path}/answer", "7.pdf", PDF, **answer).status_code == 303
    assert last(office.meeting(held).questioning.questions.values()).answer.document == "7/UBND"
    assert "Phí chợ" in read(delegate, "/my")
    assert "Do chi phí tăng. 7.pdf" in read(delegate, f"{OWN}/{key}")
    send(delegate, f"{OWN}/{key}/object", objection="Chưa có số liệu.", wish="session")

    assert "Xem xét kiến nghị" in read(clerk, f"/office/meetings/new?body={STANDING}")
    assert "Đưa 1 chất vấn vào chương trình họp" in read(clerk, "/office")
    clerk.open(path)
    for _ in range(2):  # a double click adds one item
        assert clerk.send(f"{path}/agenda", session=str(coming)).status_code == 303
    assert len(office.meeting(coming).items) == 3
    assert last(office.meeting(coming).items.values()).title.startswith("Xem xét kiến nghị")
    assert "Xem xét kiến nghị" not in read(clerk, f"/office/meetings/new?body={STANDING}")

    send(clerk, f"{path}/rule", ruling="session", ruling_text="Cần chất vấn trực tiếp.")
    with office.tables() as engine:
        house = SimpleNamespace(office=engine, clerk=clerk, now=office.hub.clock.now())
        pdf = f"/office/signing/{issue_paper(house, 'question-ruling:1').id}/pdf"
        assert clerk.open(pdf).status_code == 200
        clerk.open(path)
        assert clerk.send(f"{path}/agenda", session="1").status_code == 303
        [item] = [item for item in office.meeting().items.values() if "của đại biểu" in item.title]
        assert item.kind is ItemKind.QUESTIONING
        assert "CV-0001" in read(clerk, "/office/sessions/1/questioning")
        assert path in clerk.page
        assert "Rút khỏi chương trình" not in read(clerk, path)

        annul_paper(house, "question-ruling:1")
        assert "Rút 1 chất vấn khỏi chương trình họp" in read(clerk, "/office")
        assert read(clerk, path).count("Rút khỏi chương trình") == 1
        for _ in range(2):
            assert clerk.send(f"{path}/agenda", remove="1").status_code == 303
        assert item.id not in office.meeting().agenda
        assert "khỏi chương trình" not in read(clerk, "/office") + read(clerk, path)
        pdf = f"/office/signing/{issue_paper(house, 'question-ruling:1').id}/pdf"
        assert "Đưa vào chương trình" in read(clerk, path)

        with change(engine, THE_HUB, house.now) as tx:
            assert tx.connection.execute(tasks.select()).all() == []
            assert tx.connection.execute(questions.select()).one().text == ""
            mark_paper_item(tx, held, office.meeting(held), "1")
            erased = tx.connection.execute(answers.select()).one()
    assert (erased.text, erased.objection, erased.ruling_text) == ("", "", "")
    for secret in (path, "/office/papers/question-ruling/1/file", pdf):
        assert clerk.open(secret).status_code == 404
