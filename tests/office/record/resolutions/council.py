"""A small council that has voted on drafts in every way, and what its secretary does then."""

import asyncio
import re
from html import unescape

import pytest
from sqlalchemy import select

from hub.batch import EMPTY_CHECKPOINT, PendingCommand
from hub.meeting.base import CommandContext
from hub.meeting.kinds import AttendanceKind, Choice, ItemKind, SeriesKind, SubjectKind
from hub.meeting.sitting.attendance import RecordAttendance
from hub.meeting.sitting.closed import DecidePrivacy
from hub.meeting.sitting.session import OpenSitting
from hub.meeting.state.meeting import Item, Session
from hub.meeting.state.vote_state import Subject
from hub.meeting.votes.amendments import ProposeAmendment
from hub.meeting.votes.ballots import CastBallot
from hub.meeting.votes.series import Part, PrepareSeries
from hub.meeting.votes.vote_end import CloseVote
from hub.meeting.votes.vote_results import AnnulVote, DeclareResult
from hub.meeting.votes.vote_start import OpenVote, PrepareVote
from hub.writer import JournalWriter
from nghitruong.demo.screen import Refusal
from office.documents.rules import Kind
from office.outgoing.tables import outgoing
from tests.hub.meeting.sentences import CHAIR, CLERK, DELEGATES, people, plan
from tests.hub.meeting.voting import with_subject
from tests.office.secretariat import ONE
from tests.office.signing.signed import signed_and_issued
from tests.pace import PATIENCE
from tests.servers import wait_until

LIST = f"{ONE}/resolutions"
HERE = DELEGATES[:5]
SESSION = Session(
    name="Kỳ họp thứ 31 HĐND tỉnh khóa XVIII", council="HĐND tỉnh Nghệ An", number="31"
)
TITLES = {
    "minutes": "Thông qua Biên bản kỳ họp",
    "aid": "Thông qua dự thảo Nghị quyết quy định mức hỗ trợ sau bão",
    "roads": "Nghị quyết đặt tên đường",
    "staff": "Nghị quyết về biên chế",
    "budget": "Nghị quyết về dự toán ngân sách",
    "fees": "Nghị quyết quy định mức thu học phí",
    "closed": "Nghị quyết về khu vực phòng thủ",
}
DRAFT = """HỘI ĐỒNG NHÂN DÂN
DỰ THẢO LẦN 2
Nghệ An, ngày tháng năm 2026
NGHỊ QUYẾT
Quy định mức hỗ trợ khôi phục sản xuất sau bão
Căn cứ Luật Ngân sách nhà nước;
QUYẾT NGHỊ:
Điều 1. Đối tượng
Hộ gia đình có cây trồng bị thiệt hại do bão, lũ.
Điều 2. Mức hỗ trợ
1. Đối với diện tích lúa:
a) Thiệt hại trên 70%: hỗ trợ 10.000.000 đồng/ha;
b) Thiệt hại từ 30% đến 70%: hỗ trợ 5.000.000 đồng/ha.
2. Đối với cây cảnh: hỗ trợ 2.000.000 đồng/ha.
3. Đối với ao, đầm: hỗ trợ 30.000.000 đồng/ha.
Điều 3. Tổ chức thực hiện
Ủy ban nhân dân cấp xã chi trả trong 15 ngày./.
Nơi nhận:
- Lưu: VT.
CHỦ TỊCH
Nguyễn Văn An"""
SHORT = "Căn cứ Luật Đất đai;\nQUYẾT NGHỊ:\nĐiều 1. Đặt tên đường Trầm Hương."
AMENDMENTS = (
    ("Điều 2", "Bỏ khoản 2", True),
    ("điểm a khoản 1 Điều 2", "Thay “10.000.000” bằng “12.000.000”", True),
    ("Điều 3", "Rút ngắn thời hạn chi trả đối với hộ nghèo", True),
    ("Điều 1", "Bỏ cụm từ “, lũ”", False),
)


def page_of(item):
    return f"{LIST}/items/{item}"


def voted(title, item=None, about=lambda meeting: None, passed=True):
    def current(meeting):
        return meeting.rooms["hall"].vote

    choice = Choice.FOR if passed else Choice.AGAINST
    return [
        (
            CHAIR,
            lambda meeting: with_subject(PrepareVote(title=title, item=item, about=about(meeting))),
        ),
        (CHAIR, lambda meeting: OpenVote(vote=current(meeting))),
        *((who, lambda m: CastBallot(vote=current(m), choice=choice)) for who in HERE[:4]),
        (CHAIR, lambda meeting: CloseVote(vote=current(meeting))),
        (CHAIR, lambda meeting: DeclareResult(vote=current(meeting))),
    ]


def newest(kind, among, part=""):
    def about(meeting):
        return Subject(kind=kind, of=list(getattr(meeting.procedure, among))[-1], part=part)

    return about


def script():
    yield CLERK, RecordAttendance(sitting="B1", people=HERE, kind=AttendanceKind.PRESENT)
    yield CHAIR, OpenSitting(sitting="B1")
    for place, text, passed in AMENDMENTS:
        yield CLERK, ProposeAmendment(item="aid", text=text, place=place, person="A4")
        yield from voted("Sửa đổi", None, newest(SubjectKind.AMENDMENT, "amendments"), passed)
    for item in ("aid", "fees", "minutes"):
        yield from voted(TITLES[item], item, passed=item != "fees")
    parts = tuple(Part(title=TITLES[item], item=item) for item in ("roads", "staff"))
    yield CLERK, PrepareSeries(kind=SeriesKind.CONSENT, title="Cả hai", parts=parts)
    yield from voted("Cả hai", None, newest(SubjectKind.CONSENT, "series"))
    parts = Part(title="Chi duy tu 412 tỷ đồng"), Part(title="Mua thêm ô tô")
    yield CLERK, PrepareSeries(kind=SeriesKind.ISSUES, title="Hai", item="budget", parts=parts)
    for part in "12":
        yield from voted("Riêng", None, newest(SubjectKind.ISSUE, "series", part), part == "1")
    yield from voted(TITLES["budget"], "budget")
    yield CHAIR, DecidePrivacy(sitting="B1", closed=True, reason="Quốc phòng")
    yield from voted(TITLES["closed"], "closed")
    yield CHAIR, DecidePrivacy(sitting="B1", closed=False, reason="Xong")


def planned():
    items = (Item(id=k, title=v, kind=ItemKind.VOTE, sitting="B1") for k, v in TITLES.items())
    few = (one for one in people() if one.id in HERE or one.id in ("S1", "C1", "T1", "admin"))
    return plan(session=SESSION, items=tuple(items), people=tuple(few))


def draft(papers, item, text, **more):
    return papers.add([text], item=item, kind=Kind.DRAFT_RESOLUTION, **more)


def settled(visitor, path=LIST):
    """Open a page once no job is at work on it, and return its words."""
    busy = re.compile("data-busy(?! hidden)")
    wait_until(lambda: visitor.open(path) and not busy.search(visitor.page), PATIENCE)
    assert visitor.answer.status_code == 200, visitor.text()
    return visitor.text()


def stages(visitor):
    settled(visitor)
    rows = re.findall(r'/items/(\w+)".*?class="st .*?<span>(.*?)</span>', visitor.page, re.S)
    return {item: unescape(stage) for item, stage in rows}


def sheet(visitor, item):
    """Return the paragraphs of a resolution's page by their keys."""
    settled(visitor, page_of(item))
    found = re.findall(
        r'id="([\w-]+)" class="piece[^>]*>\s*<p class="as-.*?>(.*?)</p>', visitor.page
    )
    return {key: unescape(re.sub("<[^>]+>", "", text)) for key, text in found}


def act(visitor, item, name, query="", **fields):
    """Send the page's form for an act, and return why it was refused, if it was."""
    settled(visitor, page_of(item) + query)
    forms = re.findall(r"<form.*?</form>", visitor.page, re.S)
    visitor.page = next(form for form in forms if f'name="act" value="{name}"' in form)
    answer = visitor.fill_in(re.search('action="(.*?)"', visitor.page)[1], **fields)
    return "" if answer.status_code == 303 else unescape(visitor.refusal()) or answer.text


def give_text(visitor, item, text):
    visitor.open(f"{page_of(item)}/source")
    return visitor.fill_in(f"{page_of(item)}/source?from=text", text=text, reason="Bản giấy")


def submit(visitor, item):
    settled(visitor, page_of(item))
    assert visitor.fill_in(LIST).status_code == 303
    return stages(visitor)[item]


def found(papers, query):
    with papers.office.connect() as connection:
        return connection.execute(query).all()


def paper_of(papers, item):
    own = select(outgoing).filter_by(subject=f"resolution:1:{item}")
    with papers.office.connect() as connection:
        return connection.execute(own.order_by(outgoing.c.id.desc())).first()


def issue(papers, item):
    return signed_and_issued(papers.office, papers.settings, paper_of(papers, item).id)


def annul_unchecked(office, title):
    """Annul as a hub does that cannot read the signatures."""
    vote = next(one for one in office.meeting().votes.values() if one.title == title)
    command, asked = (
        AnnulVote(vote=vote.id, reason="Nhầm"),
        CommandContext(CHAIR, office.hub.clock.now()),
    )
    scribe = JournalWriter(1, office.hub.engine, lambda *_: None, lambda *_: None)
    scribe.write(EMPTY_CHECKPOINT, [PendingCommand(asked, "f" * 32, command, lambda _: None)])
    scribe.close()
    with pytest.raises(Refusal, match="vote_annulled"):  # the running hub catches up
        annul(office, title)


def annul(office, title):
    vote = next(one for one in office.meeting().votes.values() if one.title == title)

    async def ask():
        async with office.hub.screen(CHAIR, "desk") as desk:
            await desk.ask(AnnulVote(vote=vote.id, reason="Bấm nhầm"))

    asyncio.run(ask())
