"""The record and the law library: minutes, transcripts, resolutions, acts and their review."""

from hub.meeting.agenda.agenda import ReopenItem
from hub.meeting.agenda.insertion import InsertItem
from hub.meeting.agenda.programme import DropItem
from hub.meeting.kinds import Choice
from hub.meeting.votes.corrections import DropCorrection, EnterCorrection
from hub.meeting.votes.vote_end import CloseVote
from hub.meeting.votes.vote_start import OpenVote, PrepareVote
from tests.twins.case import CLERK, DELEGATE, Case, Stays
from tests.twins.cases.published import WITHDRAWN, publish
from tests.twins.chores import sample_file

NO_TWINS = {
    "StopPresenting": "the next step of a sitting, which takes nothing back",
    "office/decisions/library: close": (
        "a field of a search result, which says that it is a close match"
    ),
    "office/decisions/record/recordings: delete": "a column, which holds the day of deletion",
    "office/decisions/library/act_import: cancel": (
        "it stops a running job, and here each has ended: "
        "tests/office/decisions/library/act_import/test_views.py"
    ),
    "office/oversight/legal_review: remove": (
        "it is offered only after an answer has been overdue for weeks: "
        "tests/office/oversight/legal_review/test_half_year.py"
    ),
}
MINUTES, RESOLUTIONS = "/office/sessions/1/minutes", "/office/sessions/1/resolutions/items"
LIBRARY, IMPORT = "/office/library", "/office/library/import"


class DeletedLineOfMinutes(Case):
    takes_back = ("office/decisions/record/minutes: delete",)

    def do(self):
        self.page = self.send(CLERK, f"{MINUTES}?line=speech:158", "insert", text=self.words).path

    def take_back(self):
        self.send(CLERK, self.page, "act=delete")


class RestoredLineOfMinutes(Case):
    takes_back = ("office/decisions/record/minutes: restore",)

    def do(self):
        edited = self.send(CLERK, f"{MINUTES}?line=speech:162", "act=change", text=self.words)
        self.page = edited.path

    def take_back(self):
        self.send(CLERK, self.page, "restore")


class UndoneReplacementInTranscripts(Case):
    takes_back = (
        "/office/sessions/{session}/transcripts/replace/undo",
        "office/decisions/record/transcripts: undo",
    )

    def do(self):
        preview = f"/office/sessions/1/transcripts/replace?old=cử tri&new={self.mark}"
        self.page = self.send(CLERK, preview, "act=replace", place=True).path

    def take_back(self):
        self.send(CLERK, self.page, "/undo")


class UndoneEditOfResolution(Case):
    takes_back = ("office/decisions/record/resolutions: undo",)
    page = f"{RESOLUTIONS}/i36?at=p9"

    def do(self):
        self.send(CLERK, self.page, text=self.words, reason=self.words)

    def take_back(self):
        self.send(CLERK, self.page, "Hoàn lại")


class UnrelatedResolution(Case):
    takes_back = ("office/decisions/record/resolutions: unrelate",)
    page = f"{RESOLUTIONS}/i35"

    def do(self):
        self.send(CLERK, self.page, kind="annuls", notation="21/2023/NQ-HĐND")

    def follow(self):
        self.open(CLERK, f"{LIBRARY}/n2")

    def take_back(self):
        self.send(CLERK, self.page, "Bỏ|Xóa")


class UnconfirmedRepeal(Case):
    takes_back = ("office/oversight/supervision/life: unconfirm",)
    stays = (
        Stays(
            "a version was published meanwhile", "/office/publishing/editions/resolutions/43-2024"
        ),
        Stays("and keeps its number", "portal:/data/resolutions", "43-2024-nq-hdnd-n21.*uncertain"),
    )
    page = f"{LIBRARY}/n22"

    def prepare(self):
        self.send(CLERK, self.page, r"\?check")

    def do(self):
        self.send(CLERK, self.page, r"\?confirm")

    def follow(self):
        publish(self, "resolutions", "43-2024-nq-hdnd-n21")

    def take_back(self):
        self.send(CLERK, self.page, r"\?unconfirm")


class UndoneRejectionOfAmendment(Case):
    takes_back, at_once = ("office/oversight/supervision/life: undo",), True

    def do(self):
        self.page = self.send(CLERK, f"{LIBRARY}/n12", r"\?reject")

    def take_back(self):
        self.send(CLERK, self.page, "Hoàn tác")


class RemovedImportedAct(Case):
    takes_back = ("office/decisions/library/act_import: remove",)
    stays = (Stays("the last import's report stays", IMPORT, "^Đã đọc 1 trong 1 tệp"),)

    def do(self):
        self.send(CLERK, IMPORT, "upload", files={"file": sample_file(self, "docx")})

    def take_back(self):
        act = self.query("SELECT max(id) FROM resolution_entered")
        self.send(CLERK, IMPORT, "act=remove", acts=[str(act)])


class ClosedLegalFinding(Case):
    takes_back = ("/office/legal-review/findings/{id}/close",)
    stays = (
        Stays(
            "the act keeps the finding, marked as closed",
            "/office/(library/n13|legal-review/findings/2)",
        ),
        Stays("so does the list", "/office/legal-review$", "^56/2026"),
        Stays("its paper is kept as not issued", "/office/papers/legal-finding/2", "STATUS"),
    )

    def do(self):
        found = dict.fromkeys(("passage", "grounds", "request"), self.words)
        self.send(CLERK, "/office/legal-review/acts/n13", verdict="unlawful", **found)
        self.finding = self.query("SELECT max(id) FROM legal_finding")
        self.send(CLERK, f"/office/papers/legal-finding/{self.finding}", "/submit")

    def take_back(self):
        self.send(CLERK, f"/office/legal-review/findings/{self.finding}/close", "/close")


class RemovedSurvey(Case):
    takes_back = ("/office/meetings/{session}/surveys/{id}/remove",)
    stays = (
        Stays(
            "the signer's notice is marked as read",
            "/(my|office)/notices",
            r"^[\d:]+ Có văn bản chờ ký",
        ),
    )

    def do(self):
        planned = {"topic": self.words, "day": self.day(8), "hosts": "Sở Y tế"}
        self.send(CLERK, "/office/meetings/6/surveys", **planned)
        self.survey = self.query("SELECT max(id) FROM proceedings_survey")
        self.send(CLERK, f"/office/papers/survey/{self.survey}", "/submit")

    def take_back(self):
        self.send(CLERK, f"/office/meetings/6/surveys/{self.survey}", "/remove")


class RestoredLineOfProceedings(Case):
    takes_back = ("office/oversight/proceedings: restore",)

    def do(self):
        self.page = self.link(CLERK, "/office/meetings/2/papers/minutes", "line=(?!end|new)")
        self.send(CLERK, self.page, text=self.words)

    def take_back(self):
        self.send(CLERK, self.page, "restore=")


class WithdrawnAnswerOnPaper(Case):
    takes_back = ("office/papers/paperwork: withdraw",)
    page = "/office/papers/hearing-plan/6"

    def prepare(self):
        written = self.open(CLERK, f"{self.page}/text").tree.xpath("string(//*[@name='text'])")
        added = f"Giao Sở Y tế báo cáo {self.mark} trước ngày 20/02/2027."
        self.send(CLERK, f"{self.page}/text", text=f"{written}\n{added}")

    def do(self):
        page = self.open(CLERK, self.page)
        kept = dict.fromkeys(page.tree.xpath("//input[@value='keep']/@name"), "keep")
        self.send(CLERK, self.page, "/settle", **kept)

    def take_back(self):
        self.send(CLERK, self.page, "withdraw=")


class DroppedAgendaItem(Case):
    takes_back = ("DropItem",)
    stays = (
        Stays(
            "the programme keeps it as dropped", "screen:7/agenda", "MARK.*stage=dropped|order: new"
        ),
    )

    def do(self):
        self.item = self.command(InsertItem(title=self.words), session=7).agenda[-1]

    def take_back(self):
        self.command(DropItem(item=self.item), session=7)


class ReopenedAgendaItem(Case):
    takes_back = ("ReopenItem",)
    stays = (
        Stays("the item has the reason of its last change", "screen:6/agenda", r"^\.items\.1:"),
    )

    def do(self):
        self.item = self.meeting(6).agenda[0]
        self.command(DropItem(item=self.item), session=6)

    def take_back(self):
        self.command(ReopenItem(item=self.item, reason=self.words), session=6)


class DroppedSpokenChoice(Case):
    takes_back = ("DropCorrection",)
    stays = (
        Stays(
            "the journal has two more events",
            "/office/sessions/1/",
            "sự kiện của nhật ký|Mã đối chiếu|diễn biến mới",
        ),
    )

    def prepare(self):
        self.vote = self.create(PrepareVote(title="Thông qua nội dung"))
        self.command(OpenVote(vote=self.vote))
        self.command(CloseVote(vote=self.vote))

    def do(self):
        spoken = {"person": DELEGATE, "choice": Choice.AGAINST, "reason": self.words}
        self.correction = self.create(EnterCorrection(vote=self.vote, **spoken))

    def take_back(self):
        self.command(DropCorrection(vote=self.vote, correction=self.correction))


class WithdrawnMeetingsEdition(Case):
    takes_back = ("/office/sessions/{session}/publishing/withdraw",)
    stays = (
        Stays(
            "the office has it as withdrawn",
            "/office/(publishing$|sessions/2/publishing)",
            WITHDRAWN,
        ),
    )
    page = "/office/sessions/2/publishing"

    def do(self):
        self.send(CLERK, self.page, "/publishing ")
        self.send(CLERK, f"{self.page}/preview", "/preview")

    def take_back(self):
        self.send(CLERK, self.page, f"{self.page}/withdraw")
