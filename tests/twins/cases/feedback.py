"""Citizens' reports from the field: merged, rejected, answered and erased."""

import re

from office.casework.feedback.cases.forms import DECLINED
from tests.simulation.council import RECEIPT_CODE
from tests.simulation.people import CITIZEN
from tests.twins.case import CLERK, OFFICIAL, Case, Stays
from tests.twins.chores import sample_file

NO_TWINS = {
    "portal/following: reopen": "the name of a template; ReopenedByReporter sends its form",
    "office/casework/feedback/screening: remove": (
        "a choice for a map point in a form that is not sent yet"
    ),
}
FEEDBACK, UNDO = "/office/feedback", "Hoàn tác"
NEWS, HISTORY = "/office/notices|mail:", "the public history keeps each step"
LAST_REQUEST = "SELECT max(id) FROM erasure_request"


def code_of(case: Case, id: int) -> str:
    code = case.query(f"SELECT code FROM feedback_case WHERE id = {id}")
    case.open(CITIZEN, f"/feedback/{code}")
    case.open(CLERK, f"{FEEDBACK}/{id}")
    return code


class UnmergedReport(Case):
    """An urgent, public report of another body goes into an ordinary one."""

    takes_back = ("/office/feedback/{id}/restore",)
    stays = (
        Stays("the lead is told to stop and to go on", NEWS, "47 01 41 7|Dây điện đứt"),
        Stays("its lead is told that it is not urgent", "mail:", "22 34 77 2|Rãnh thoát nước"),
        Stays(HISTORY, "portal:/feedback/4701417", "ghép vào việc khác|khôi phục"),
    )

    def prepare(self):
        self.send(CLERK, f"{FEEDBACK}/434/screen", "public=yes", body="Sở Y tế")
        self.main, _ = code_of(self, 433), code_of(self, 434)

    def do(self):
        self.send(CLERK, f"{FEEDBACK}/434/merge", "/merge", code=self.main)

    def take_back(self):
        self.send(CLERK, f"{FEEDBACK}/434/restore", "/restore")


class UndoneSpam(Case):
    takes_back, at_once = ("/office/feedback/undo",), True

    def do(self):
        self.page = self.send(CLERK, f"{FEEDBACK}/435/screen", "/spam")

    def take_back(self):
        self.send(CLERK, self.page, "/undo")


class ResumedReport(Case):
    takes_back = ("/office/feedback/{id}/resume",)
    stays = (
        Stays("the reporter is asked only once", f"{FEEDBACK}/424", "STATUS|/424/merge"),
        Stays("the lead is told that the clock runs", "mail:", "64 41 48 7"),
        Stays(HISTORY, "portal:/feedback/6441487", "hỏi thêm người báo|tính giờ tiếp"),
    )

    def prepare(self):
        code_of(self, 424)

    def do(self):
        self.send(CLERK, f"{FEEDBACK}/424/ask", "/ask", question=self.words)

    def take_back(self):
        self.send(CLERK, f"{FEEDBACK}/424/resume", "/resume")


class UndoneReportAnswer(Case):
    takes_back, at_once = (
        ("office/casework/feedback/cases: undo", "office/casework/feedback/cases: remove"),
        True,
    )
    stays = (Stays("the answer is a draft again", "/office/cases/426", "MARK"),)
    PAGE = "/office/cases/426"

    def do(self):
        answer = {"text": self.words, "claim": "done"}
        photo = {"photo": sample_file(self, "png")}
        self.page = self.send(OFFICIAL, self.PAGE, "act=send", files=photo, **answer)

    def take_back(self):
        self.send(OFFICIAL, self.page, "act=undo")
        self.send(OFFICIAL, self.PAGE, "remove=", text="")


class DroppedTimeLimit(Case):
    takes_back = ("office/casework/feedback/screening: drop",)

    def do(self):
        self.send(CLERK, f"{FEEDBACK}/settings", "Đặt thời hạn", days=2)
        self.id = self.query("SELECT max(id) FROM feedback_limit")

    def take_back(self):
        self.send(CLERK, f"{FEEDBACK}/settings", rf"limit\?{self.id} ")


class UndoneOldCases(Case):
    takes_back, at_once = ("office/casework/feedback/old_cases: undo",), True

    def do(self):
        rows = (
            f"Mã cũ\tNgày tiếp nhận\tNội dung\tTrạng thái\nPA-9\t01/12/2026\t{self.words}\tĐã xử lý"
        )
        preview = self.send(CLERK, f"{FEEDBACK}/old-cases/import", pasted=rows)
        self.page = self.send(CLERK, preview.path, "/import/")

    def take_back(self):
        self.send(CLERK, self.page.path, UNDO)


class ErasedSubmission(Case):
    takes_back = ("/office/erasure/{id}/erase", "office/public/citizen_inbox: erase")
    stays = (
        Stays("the request and the empty entry stay", "/office/(erasure|inbox/)", "Đã xóa|STATUS"),
        Stays("her receipts say so", "portal:/sent", "không xử lý|Đã xóa|chưa lưu nội dung"),
    )

    def do(self):
        self.codes = [self._write(), self._write()]
        self.id = self.query("SELECT max(id) FROM submission")

    def _write(self) -> str:
        receipt = self.send(CITIZEN, "/contact/petition", text=self.words, name=f"Lê {self.mark}")
        return receipt.words(RECEIPT_CODE)

    def take_back(self):
        self.send(CLERK, "/office/erasure", code=self.codes[0], kind="erasure")
        self.send(CLERK, f"/office/erasure/{self.query(LAST_REQUEST)}/erase", "/erase")
        self.send(CLERK, f"/office/inbox/{self.id}?way=decline", "way=decline", erase="yes")


def reopened(id: int, title: str) -> tuple[Stays, ...]:
    """Return what rightly differs for a report with this id and title, once it is reopened."""
    kept = "it is marked as reopened, with the answer that was given, and has another person"
    return (
        Stays(kept, f"/office/(feedback|cases)/{id}"),
        Stays(kept, "/office/(assignments|cases|feedback|notices)$|mail:", title),
        Stays(kept, "portal:/(data|open311|sent)", f"{title}.*(reopened|handling|Mở lại|Đang xử)"),
        Stays(kept, "portal:/open311", f"(reopened|handling).*{title}"),
        Stays(kept, r"portal:/(search|feedback/\d+$)", "MARK|(?i:mở lại|trả lời)|^Đang xử lý, hạn"),
    )


def answer_and_publish(case: Case, id: int) -> None:
    case.send(OFFICIAL, f"/office/cases/{id}", "act=send", text=case.words, claim=DECLINED)
    case.send(CLERK, f"{FEEDBACK}/{id}/review", "act=publish")


def assign_newest(case: Case) -> int:
    id = case.query("SELECT max(id) FROM feedback_case")
    case.send(CLERK, f"{FEEDBACK}/{id}/screen", "public=yes", body="Sở Y tế")
    code_of(case, id)
    return id


class ReopenedByReporter(Case):
    takes_back = ("/feedback/{code}",)
    stays = (
        *reopened(10001, "Đèn đường hỏng"),
        Stays("the lead is told", NEWS, r"Người báo mở lại|Subject: \d thông báo"),
    )
    FORM = "/feedback/new?commune=23"

    def prepare(self):
        kind = self.open(CITIZEN, self.FORM).tree.xpath("//*[@name='kind']/@value")[0]
        sent = self.send(CITIZEN, self.FORM, said="Đèn đường hỏng", kind=kind)
        self.own, self.key = re.search(r"(/feedback/\d+)#k=([\w-]+)", sent.text).groups()
        self.id = assign_newest(self)

    def do(self):
        answer_and_publish(self, self.id)

    def take_back(self):
        own = self.send(CITIZEN, self.own, key=self.key)
        self.send(CITIZEN, self.send(CITIZEN, own, "act=doubt"), ground="partly")


class ReopenedAtCounter(Case):
    takes_back = ("office/casework/feedback/counter: reopen",)
    stays = reopened(10002, "Giếng đục")

    def prepare(self):
        slip = self.send(CLERK, f"{FEEDBACK}/counter", said="Giếng đục", commune=23, consents=True)
        self.slip = {
            "code": slip.words("//*[@*='pairs']"),
            "number": slip.words("//*[@*='number']"),
        }
        self.id = assign_newest(self)

    def do(self):
        answer_and_publish(self, self.id)

    def take_back(self):
        visit = self.send(CLERK, f"{FEEDBACK}/counter/slip", **self.slip)
        self.send(CLERK, visit, "act=reopen", ground="partly")
