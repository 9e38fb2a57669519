"""What `test_erased_everywhere.py` shares with other tests."""

import re
from functools import partial

from sqlalchemy import select

from db.tables import office as metadata
from hub.catalogue import text
from hub.meeting.sitting.names import fold
from office.casework.feedback import answers as case_answers
from office.casework.feedback import dispatch, identity, intake
from office.casework.feedback import store as cases
from office.casework.feedback.identity import Contact
from office.casework.feedback.notifications import notify_lead
from office.casework.feedback.rules import Channel, Step
from office.casework.feedback.tables import links
from office.casework.letters import identity as writers
from office.casework.petitions import store as register
from office.casework.petitions.likeness import lineage
from office.kit.jobs.worker import Worker
from office.public.consultations.tables import comments
from office.public.delegate_messages import operations as messages
from office.public.delegate_messages import queries as message_queries
from office.public.submissions import store
from office.public.submissions.codes import code_of
from office.public.submissions.tables import erasure_requests
from office.public.voter_questions import operations as questions
from office.public.voter_questions.tables import texts as question_texts
from tests.office.casework.letters.counter import did
from tests.office.kit.notices.helpers import ADDRESS
from tests.office.papers.registers.desk import fill
from tests.office.public.citizen_inbox.mentions_helpers import accept, message, petition, publish
from tests.office.public.citizen_inbox.views_helpers import KEY
from tests.office.public.consultations.consulting import Consulting
from tests.office.sessions.documents.papers import Papers
from tests.portal.contact.citizen import SENDER, took
from tests.portal.outcomes import give

HER = {"name": "Phạm Thị Khuyên", "phone": "0935718264"}
TITLE = "Quán cơm của tôi, Phạm Thị Khuyên, bị ngập"
DETAILS = "Tôi đang chạy thận. Nhà tôi ở 9 Bến Đò, gọi 0935 718 264."  # and no name
SAID = f"{TITLE}. {DETAILS}"
VISIT = "Đã đến nhà bà Phạm Thị Khuyên, 9 Bến Đò, đang chạy thận. Cống đã thông."
PLANTED = re.compile("thi khuyen|chay than|9 ben do|935 ?718 ?264")


def tables_with(house, pattern=PLANTED) -> set[str]:
    """Search every table, with the change log, the search index and what is sealed."""
    keys = [module.key_of(house.doors.settings) for module in (store, identity, writers)]

    def readable(value) -> str:
        if not isinstance(value, bytes):
            return str(value)
        return str([key.unseal(value).decode() for key in keys if key.can_unseal(value)])

    with house.office.connect() as connection:
        rows = {name: connection.execute(select(it)).all() for name, it in metadata.tables.items()}
    cells = {name: [readable(it) for row in some for it in row] for name, some in rows.items()}
    return {name for name, some in cells.items() if pattern.search(fold(" | ".join(some)))}


def work(house, *kinds) -> None:
    Worker(house.office, house.doors.settings, kinds).run_due()


def grant(citizen, code: str) -> list[str]:
    """Erase through the clerk's pages. Check that the preview and the citizen's page agree."""
    clerk = citizen.house.clerk
    page = clerk.follow(fill(clerk, "/office/erasure", code=code))
    preview = clerk.text()
    clerk.follow(fill(clerk, f"{page}/erase"))
    told = citizen.house.rows(erasure_requests, "kept")[-1][0]
    citizen.guest.page = citizen.guest.browser.post("/privacy", data={"code": code}).text
    for key in told:
        assert text("vi", key) in preview
        assert text("vi", key) in citizen.guest.text()
    return told


def handle_case(street, case: int) -> None:
    """Assign a report unedited, relay its words, give a task, and publish the answer."""
    with street.change() as tx:
        cases.amend(tx, case, title=TITLE, text=DETAILS, public=True)
        dispatch.route(tx, case, street.health, urgent=True)
        link = {"feedback": case, "body": street.health.body, "address": ADDRESS}
        tx.connection.execute(links.insert().values(link))
        notify_lead(tx, cases.get_case(tx.connection, case), "feedback.notice_given")
        cases.take_step(tx, case, Step.RELAYED, "Người báo đang chạy thận.")


def answer_petition(public, id: int = 1) -> None:
    street = public.street
    street.do(register.amend, id, text=SAID)
    give(public, f"petition:{id}", TITLE)
    accept(street, VISIT, id, remark="Đã hỏi lại bà Phạm Thị Khuyên.")
    publish(street)


def report(citizen, public, channel=Channel.PHONE, contact=HER) -> str:
    street = public.street
    case = street.reported(key=KEY, said=SAID, channel=channel, contact=Contact(**contact))
    handle_case(street, case)
    give(public, f"case:{case}", TITLE)
    return f"/feedback/{street.case(case).code}#k={KEY}"


def answered_report(citizen, public) -> str:
    """Its answer is written while it is merged into another's report."""
    street, link = public.street, report(citizen, public)
    other = street.routed()
    street.do(cases.amend, 1, state="received")
    street.do(dispatch.merge, 1, other)
    with street.change() as tx:
        case_answers.send(tx, case_answers.draft(tx, other, VISIT))
    clerk = citizen.house.clerk
    clerk.follow(fill(clerk, "/office/feedback/1/restore?skip="))
    return link


def joined_report(citizen, public) -> str:
    street = public.street
    case = street.routed()
    with street.change() as tx:
        joining = intake.Report(key=KEY, said=SAID, contact=Contact(**HER))
        intake.join(tx, street.seal, case, joining)
        cases.take_step(tx, case, Step.RELAYED, DETAILS)
    return f"/feedback/{street.case(case).code}#k={KEY}"


def report_to_petition(citizen, public) -> str:
    link, clerk = report(citizen, public), citizen.house.clerk
    clerk.follow(fill(clerk, "/office/feedback/1/petition?skip=", text="Cống tắc."))
    answer_petition(public)
    return link


def report_to_letter(citizen, public) -> str:
    link, clerk = report(citizen, public), citizen.house.clerk
    clerk.follow(fill(clerk, "/office/feedback/1/letter?skip=", kind="complaint"))
    return link


def inbox_to_report(citizen, public) -> str:
    item = citizen.send("other", text=SAID, **HER)
    took(citizen.house.clerk, item, "report", kind="road", place="Cổng chợ")
    handle_case(public.street, 1)
    return citizen.code


def inbox_reply(citizen, public) -> str:
    item = citizen.send("other", text=SAID, **HER)
    took(citizen.house.clerk, item, "reply", reply="Kính gửi bà Phạm Thị Khuyên: đã xong.")
    return citizen.code


def merged_petition(citizen, public) -> str:
    petition(citizen, SENDER)
    code = petition(citizen, HER, SAID)
    public.street.do(lineage.merge, 2, 1)
    answer_petition(public)
    return code


def unsigned_letter(citizen, public, kind="complaint") -> str:
    item = citizen.send("complaint", kind=kind, text=SAID, address="9 Bến Đò, xã An", **HER)
    clerk = citizen.house.clerk
    more = {"summary": "Về một cán bộ."} if kind == "denunciation" else {}
    took(clerk, item, "letter", **more)
    did(clerk, 1, "file", text="Người viết đang chạy thận, chưa ký.", signer="Hồ Viết Lực")
    return citizen.code


def message_to_petition(citizen, public) -> str:
    street = public.street
    code, settings = message(street, HER), street.house.doors.settings
    with street.change() as tx:
        store.replace_content(tx.connection, settings, 1, text=SAID)
        messages.answer(tx, settings, message_queries.find(tx.connection, 1), VISIT)
    answer_petition(public)
    return code


def grouped_question(citizen, public) -> str:
    settings = citizen.house.doors.settings
    seal = store.key_of(settings)
    with public.street.change() as tx:
        for id, content in enumerate((store.Content(text=SAID, **HER), store.Content()), 1):
            sent = {"key": str(id) * 32, "content": content, "language": "vi", "at": tx.now}
            store.add(tx.connection, seal, store.NewSubmission(track=questions.TRACK, **sent))
            questions.add(tx, id, 1, "", by_hotline=True)
            tx.update(questions.questions, id, number=1)
            shared = store.seal_content(seal, store.Content(text=VISIT))
            words = question_texts.insert().values(id=id, wording=shared, reply=shared)
            tx.connection.execute(words)
    return code_of(settings, 1)


def comment(citizen, public) -> str:
    house = citizen.house
    draft = Consulting(Papers(house.office, house.doors.settings), house.now)
    _, code = draft.approved(SAID, answer=VISIT, **HER)
    other, _ = draft.approved("Tôi đồng ý.")
    with draft.change() as tx:
        edited = {"answer": 1, "text": "Tôi đồng ý với bà Phạm Thị Khuyên."}
        tx.connection.execute(comments.update().filter_by(id=other).values(edited))
    return code


KINDS = {
    **{f"report by {channel}": partial(report, channel=channel) for channel in Channel},
    "report without a contact": partial(report, contact={}),
    "report that was merged for a time": answered_report,
    "joined report": joined_report,
    "report to petition": report_to_petition,
    "report to letter": report_to_letter,
    "inbox to report": inbox_to_report,
    "inbox with a reply": inbox_reply,
    "merged petition": merged_petition,
    "complaint": unsigned_letter,
    "denunciation": partial(unsigned_letter, kind="denunciation"),
    "message to petition": message_to_petition,
    "question": grouped_question,
    "comment": comment,
}
