"""A late task goes up the ladder, and its delay is explained."""

import io
import re
from html import unescape
from zipfile import ZipFile

import pytest
from sqlalchemy import select

from hub.errors import UserError
from nghitruong.demo.office.tasks_escalation import add_demo_steps
from office.casework.tasks import operations, store
from office.casework.tasks.doing.links import LINKS
from office.casework.tasks.escalation import explanations as escalation_explanations
from office.casework.tasks.escalation import operations as escalation_operations
from office.casework.tasks.escalation.lists import LIST, views
from office.casework.tasks.escalation.rules import RUNGS, Rung
from office.casework.tasks.escalation.steps import next_step, path_of
from office.casework.tasks.escalation.tables import explanations, steps
from office.casework.tasks.giving.secrecy import forget
from office.casework.tasks.tables import tasks
from office.council.deadlines.calculator import Deadlines
from office.kit.rights.bodies import Body
from office.kit.tabular.cells import format_value
from office.papers.outgoing import operations as papers
from office.papers.outgoing.series import next_number
from office.papers.outgoing.tables import outgoing
from office.papers.paperwork.tables import texts
from tests.hub.auth.hall import CLERK, SON
from tests.office.casework.tasks.workshop import DAY
from tests.office.secretariat import read_pdf


def late(shop, **more):
    return shop.give(days=-40, given_on=shop.today - 100 * DAY, **more)


def upcoming(shop, task):
    """Return the next step's key, having checked that the list says the same."""
    with shop.house.office.connect() as connection:
        found = next_step(connection, store.get_task(connection, task), shop.today)
        listed = task in connection.scalars(select(tasks.c.id).where(views(shop.today)["due"]))
    key = found[0].removeprefix("escalation.") if found else ""
    assert listed == key.startswith("do_")
    return key


def draft_of(clerk, task, rung):
    """Open a step's paper, and return its page."""
    return clerk.follow(clerk.open(f"{path_of(task)}/steps/{rung}"))


def submit(clerk, page, **fields):
    clerk.open(page)
    typed = {} if '<select id="signer"' in clerk.page else {"signer": "Hồ Văn Ký"}
    return clerk.fill_in(f"{page}/submit", **typed | fields)


def issue(shop, paper):
    with shop.change() as tx:
        row = tx.connection.execute(select(outgoing).filter_by(id=paper)).one()
        papers.number_on_paper(tx, paper, next_number(tx.connection, row.series, shop.today))
        papers.issue_scan(tx, paper, row.pdf)


@pytest.mark.both_databases
def test_a_reworded_paper_is_a_step_from_its_issue_until_its_annulment(shop):
    task, clerk, official = late(shop), shop.house.clerk, shop.official()
    clerk.open(wording := f"{LIST}/wording")
    assert clerk.fill_in(wording, urge="Gửi [Ai đó]").status_code == 400
    clerk.follow(clerk.fill_in(wording, urge="[Cơ quan] chậm [task], đáp trong [Hạn trả lời]."))
    assert "Đôn đốc NV-0001" in clerk.page
    hearing = draft_of(clerk, task, "hearing")
    assert submit(clerk, hearing).status_code == 400
    assert "còn để dấu chấm" in clerk.text()
    page = draft_of(clerk, task, "urge")
    assert "<b>bác" not in clerk.page
    assert submit(clerk, page, seen="stale").status_code == 400
    assert submit(clerk, page).is_redirect
    assert draft_of(clerk, task, "urge") == page
    docx = clerk.open(f"{page}/file?as=docx").content
    words = ZipFile(io.BytesIO(docx)).read("word/document.xml")
    assert "Sở Y tế chậm “Bố trí &lt;b&gt;bác sĩ”, đáp trong 10 ngày." in words.decode()
    assert upcoming(shop, task) == "to_paper"
    assert "đã có một văn bản đang chờ ban hành" in clerk.open(hearing).text
    assert f"{hearing}/submit" not in clerk.page
    then_it_is_issued_and_annulled(shop, task, clerk, official)


def then_it_is_issued_and_annulled(shop, task, clerk, official):
    sent = f"/office/work/{task}/papers/1"
    assert official.open(sent).status_code != 200
    with shop.change() as tx:
        store.amend(tx, task, due=shop.today)
    with pytest.raises(UserError, match=r"escalation\.outdated"):
        issue(shop, 1)
    page = draft_of(clerk, task, "urge")
    assert "không ban hành được" in clerk.text()
    assert (f"{page}/take-back" in clerk.page, "/do/number" in clerk.page) == (True, False)
    with shop.change() as tx:
        store.amend(tx, task, due=shop.today - DAY)
    issue(shop, 1)
    assert shop.house.rows(steps, "day", "notation") == [(shop.today, "01/HĐND")]
    assert (upcoming(shop, task), shop.notices(SON)[-1]) == ("", "urge")
    assert sent in official.open(f"/office/work/{task}").text
    assert official.open(sent).content.startswith(b"%PDF")
    assert "Số 01/HĐND" in clerk.open(f"/office/tasks/{task}").text
    assert draft_of(clerk, task, "urge") != page
    draft_of(clerk, task, "urge_again")
    assert f"đã có văn bản số 01/HĐND ngày {format_value(shop.today)}" in clerk.text()
    with shop.change() as tx:
        papers.annul(tx, 1, "Nhầm cơ quan")
    assert (upcoming(shop, task), shop.notices(SON)[-1]) == ("do_urge", "annulled")
    assert "Nhầm cơ quan" in clerk.open(path_of(task)).text
    assert official.open(sent).status_code != 200
    assert draft_of(clerk, task, "urge") == page
    assert "thay thế Công văn số 01/HĐND" in clerk.text()


@pytest.mark.slow
def test_the_lead_reads_a_correction_and_others_inside_only_what_is_issued(shop):
    task, clerk = late(shop), shop.house.clerk
    shop.found("Tổ đại biểu số 1", SON, "group")
    official, page = shop.official(), draft_of(clerk, task, "urge")
    submit(clerk, page)
    assert official.open(page).status_code == 404
    issue(shop, 1)
    assert official.open(page).status_code == 200
    assert official.open(f"{page}/text").status_code == 404
    clerk.open(page)
    correction = clerk.follow(clerk.fill_in(f"{page}/correct"))
    assert "đã có văn bản số" not in clerk.text()
    submit(clerk, correction)
    issue(shop, 2)
    assert "thay thế" in read_pdf(official.open(f"/office/work/{task}/papers/1").content)
    assert shop.house.rows(steps, "notation") == [("01/HĐND",)]
    for key in (f"{task}:urge:9", f"{task}:7", "99:urge:1"):
        assert clerk.open(f"/office/papers/escalation/{key}").status_code == 404


@pytest.mark.slow
def test_the_letters_of_a_task_that_becomes_a_state_secret_are_withheld(shop):
    task, clerk = late(shop), shop.house.clerk
    submit(clerk, page := draft_of(clerk, task, "urge"))
    issue(shop, 1)
    clerk.open(editor := f"{draft_of(clerk, task, 'hearing')}/text")
    clerk.fill_in(editor, text="Giải trình việc bố trí bác sĩ.")
    assert len(shop.house.rows(texts, "subject")) == 2
    with shop.change() as tx:
        forget(tx, shop.read(task, "subject"))
    assert shop.house.rows(texts, "subject") == []
    assert "bác sĩ" not in clerk.open(page).text
    assert clerk.open(f"{page}/file").status_code == 400


@pytest.mark.slow
def test_a_paper_is_withdrawn_and_papers_from_elsewhere_climb_to_the_council(shop):
    task, clerk = late(shop), shop.house.clerk
    submit(clerk, page := draft_of(clerk, task, "urge"))
    clerk.open(page)
    clerk.follow(clerk.fill_in(f"{page}/take-back"))
    clerk.open(form := f"{path_of(task)}/steps/urge/entered")
    assert (
        clerk.fill_in(form, notation="7/HĐND", day=format_value(shop.today + DAY)).status_code
        == 400
    )
    clerk.follow(clerk.fill_in(form, notation="7/HĐND", day=format_value(shop.today - 35 * DAY)))
    assert upcoming(shop, task) == "do_urge_again"
    clerk.follow(clerk.send(f"{path_of(task)}?remove2"))
    assert upcoming(shop, task) == "do_urge"
    clerk.follow(clerk.send(f"{path_of(task)}?undo"))
    then_it_climbs(shop, task, clerk)


def then_it_climbs(shop, task, clerk):
    for number, rung in enumerate(RUNGS[1:], 8):
        notation = f"{number}/HĐND"
        assert upcoming(shop, task) == f"do_{rung}"
        draft_of(clerk, task, rung)
        assert "[" not in clerk.page.partition("<main")[2]
        with shop.change() as tx:
            escalation_operations.enter(
                tx,
                escalation_operations.load_escalation_in(tx, task),
                rung,
                shop.today - 35 * DAY,
                notation,
            )
    assert upcoming(shop, task) == ""
    way = re.search(r'href="(/office/supervision/new[^"]+)', clerk.open(path_of(task)).text)
    assert "Giám sát lại nhiệm vụ: Bố trí" in clerk.open(unescape(way[1])).text
    with shop.change() as tx:
        with pytest.raises(UserError, match="entered_already"):
            escalation_operations.enter(
                tx,
                escalation_operations.load_escalation_in(tx, task),
                Rung.COUNCIL,
                shop.today - 35 * DAY,
                notation,
            )
        operations.reassign(tx, task, shop.roads)
    assert upcoming(shop, task) == "do_urge"
    timely = shop.give()
    assert upcoming(shop, timely) == ""
    assert f"{draft_of(clerk, timely, 'urge')}/submit" not in clerk.page
    assert "không quá hạn" in clerk.text()
    clerk.open(f"/office/papers/escalation/{task}:urge:1")
    assert "cơ quan chủ trì trước đây" in clerk.text()


@pytest.mark.slow
def test_an_explanation_is_asked_given_refused_and_then_accepted_from_paper(shop):
    task, clerk, official = late(shop), shop.house.clerk, shop.official()
    front, explain = path_of(task), f"/office/work/{task}/explain"
    clerk.open(request := f"{front}/ask")
    clerk.fill_in(request, limit="task_explanation_complex")
    assert clerk.fill_in(request, question="Lần nữa").status_code == 400
    assert shop.house.rows(explanations, "due") == [
        (Deadlines(None).due("task_explanation_complex", shop.today).day,)
    ]
    assert upcoming(shop, task) == ""
    assert explain in official.open("/office").text
    assert explain in official.open(f"/office/work/{task}").text
    assert official.open(f"/office/work/{late(shop, lead=shop.roads)}/explain").status_code != 200
    official.open(explain)
    assert official.fill_in(explain).status_code == 400
    assert [official.fill_in(explain, explanation="Thiếu <i>").status_code for _ in "12"] == [
        303
    ] * 2
    assert official.fill_in(explain, explanation="Lý do khác").status_code == 400
    assert "Lý do khác" in official.page
    assert (upcoming(shop, task), shop.notices(CLERK)) == ("to_judge", ["given"])
    then_it_is_judged(shop, clerk, official, task, front, explain, request)


def then_it_is_judged(shop, clerk, official, task, front, explain, request):
    assert "1 giải trình chờ xem xét" in clerk.open("/office").text
    assert front in clerk.open(f"{LIST}?view=given&mine=yes").text
    shop.found("Ban Pháp chế", SON, "committee")  # may read it, but did not give it
    assert official.open(front).status_code == 200
    assert 'id="judge"' not in official.page
    assert "Thiếu &lt;i&gt;" in clerk.open(front).text
    assert clerk.fill_in(front, act="refuse").status_code == 400
    clerk.follow(clerk.fill_in(front, act="refuse", verdict="Chưa nêu ngày xong."))
    assert upcoming(shop, task) == "do_urge"
    assert "Chưa nêu ngày xong." in official.open(explain).text
    clerk.open(request)
    clerk.follow(clerk.fill_in(request, day=format_value(shop.today - 35 * DAY)))
    assert "Quá hạn giải trình" in clerk.text()
    assert upcoming(shop, task) == "do_urge"
    clerk.open(copy := f"{front}/explanation")
    clerk.follow(clerk.fill_in(copy, explanation="Xong trong tháng.", notation="12/SYT"))
    clerk.follow(clerk.fill_in(front, act="accept"))
    assert shop.house.rows(explanations, "state", "on_paper") == [
        ("refused", False),
        ("accepted", True),
    ]
    assert shop.read(task, "due") == (shop.today - 40 * DAY,)


@pytest.mark.slow
def test_a_body_explains_on_its_link_and_a_request_can_be_withdrawn(shop):
    task, clerk, guest = (
        late(shop, lead=Body("Bộ Xây dựng")),
        shop.house.clerk,
        shop.house.guest(),
    )
    with shop.change() as tx:
        escalation_explanations.ask(
            tx,
            escalation_operations.load_escalation_in(tx, task),
            "Vì sao?",
            "task_explanation",
            shop.today,
        )
        link = LINKS.grant(tx, task, store.get_task(tx.connection, task).body, "")
        home = f"/task/{LINKS.keys.new(tx.connection, link, tx.now)}"
    clerk.open(front := path_of(task))
    clerk.follow(clerk.send(f"{front}?withdraw1"))
    assert f"{home}/explain" not in guest.open(home).text
    clerk.follow(clerk.send(f"{front}?undo"))
    assert "Vì sao?" in guest.open(f"{home}/explain").text
    guest.follow(guest.fill_in(f"{home}/explain", explanation="Chờ vốn."))
    assert shop.house.rows(explanations, "state", "text") == [("given", "Chờ vốn.")]
    assert guest.open(f"{home}x/explain").status_code != 200


def test_nobody_accepts_their_own_explanation_even_as_a_paper(shop):
    task, clerk = late(shop, person=CLERK), shop.house.clerk
    with shop.change() as tx:
        escalation_explanations.ask(
            tx,
            escalation_operations.load_escalation_in(tx, task),
            "Vì sao?",
            "task_explanation",
            shop.today,
        )
    clerk.open(copy := f"{path_of(task)}/explanation")
    front = clerk.follow(clerk.fill_in(copy, explanation="Bận.")).partition("?")[0]
    assert clerk.fill_in(front, act="accept").status_code == 400
    assert "Không tự chấp nhận" in clerk.refusal()


def test_the_demonstration_has_an_explanation_to_judge_and_one_that_is_owed(shop):
    late(shop), late(shop)
    add_demo_steps(shop.house.site)
    assert shop.house.rows(explanations, "state") == [("given",), ("asked",)]
