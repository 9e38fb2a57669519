"""The resolution that confirms an election: its words, and a session that closed without it."""

from msgspec.structs import replace

from hub.meeting.kinds import Stage
from hub.meeting.people import Group
from office.decisions.personnel.papers import compose_resolution, request_facts, request_text
from office.decisions.personnel.queries import PersonnelBusiness
from office.decisions.record.resolutions.text.extraction import extract_draft
from office.papers.paperwork.drafts import paper_path
from tests.office.decisions.personnel.council import COUNCIL_CHAIR, PAGE, Hall, serve

CONFIRMING = "Thông qua Nghị quyết về việc xác nhận kết quả bầu Chủ tịch HĐND tỉnh"


def test_the_text_names_the_term_and_tells_a_namesake_apart():
    hall = Hall()
    meeting, hoa = hall.meeting, hall.meeting.people["A7"]
    namesakes = {
        "A7": replace(hoa, group="T2", born="1975-03-09"),
        "A8": replace(meeting.people["A8"], name=hoa.name, group="T1"),
    }
    hall.meeting = replace(
        meeting,
        session=replace(meeting.session, term="XIX (2026-2031)"),
        people=meeting.people | namesakes,
        groups={f"T{n}": Group(id=f"T{n}", name=f"Tổ đại biểu số {n}") for n in (1, 2)},
    )
    hall.elects(COUNCIL_CHAIR, "A7").adopts(CONFIRMING)
    paper = compose_resolution(hall.meeting, hall.vote_id, ())
    assert (
        "chức vụ Chủ tịch HĐND tỉnh khóa XIX, nhiệm kỳ 2026-2031 đối với bà Lê Thị Hoa, "
        "sinh ngày 09/03/1975, đại biểu Hội đồng nhân dân, Tổ đại biểu số 2."
    ) in str(extract_draft(list(paper.blocks)))
    assert compose_resolution(hall.meeting, hall.vote_id, {"9"}) is None
    assert compose_resolution(hall.meeting, hall.adopts("Việc khác").vote_id, ()) is None


def test_the_page_warns_of_a_session_that_closed_without_the_resolution(backoffice):
    hall, clerk = serve(backoffice, Hall().elects(COUNCIL_CHAIR, "A7")), backoffice.clerk

    def after_closing():
        before = hall.meeting
        hall.meeting = replace(before, session=replace(before.session, stage=Stage.CLOSED))
        clerk.open(PAGE)
        hall.meeting = before
        return clerk.text()

    assert "bế mạc mà chưa thông qua nghị quyết xác nhận" in after_closing()
    hall.adopts(CONFIRMING)
    assert "bế mạc mà chưa" not in after_closing()


def test_the_request_for_ratification_says_that_the_resolution_is_missing(backoffice):
    hall = serve(backoffice, Hall().elects(COUNCIL_CHAIR, "A7"))

    def words():
        with backoffice.office.connect() as connection:
            business = PersonnelBusiness(connection, 1, hall.meeting)
        [request] = business.matters[0].requests
        return request_facts(business, request) + request_text(business, request)

    assert "chưa thông qua nghị quyết xác nhận kết quả bầu Chủ tịch HĐND tỉnh." in words()
    assert "Gửi kèm: biên bản" in words()
    hall.adopts(CONFIRMING)
    assert "chưa thông qua" not in words()
    assert "Gửi kèm: nghị quyết" in words()


def test_the_list_of_signers_tells_namesakes_apart(backoffice):
    hall, clerk = serve(backoffice, Hall().elects(COUNCIL_CHAIR, "A7")), backoffice.clerk
    people = hall.meeting.people
    namesake = replace(people["A8"], name=people["A1"].name)
    hall.meeting = replace(hall.meeting, people=people | {"A8": namesake})
    with backoffice.office.connect() as connection:
        [request] = PersonnelBusiness(connection, 1, hall.meeting).matters[0].requests
    clerk.open(paper_path(request.subject))
    assert "Người ký A1 (Tổ 1)" in clerk.text()
