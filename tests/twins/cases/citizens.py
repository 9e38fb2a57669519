"""What is undone or removed in petitions, letters and reception, and must leave no trace."""

from tests.simulation.council import RECEIPT_CODE
from tests.simulation.people import CITIZEN
from tests.twins.case import ADMIN, CLERK, SECRETARY, Case, Stays
from tests.twins.chores import sample_file

NO_TWINS = {
    "office/casework/petitions/meetings: drop": "a script discards a line that is not saved yet",
    "office/casework/petitions/meetings: restore": "a script types a removed line again",
    "office/public/voter_questions: close": "stops taking new questions, and keeps those that came",
    "office/public/citizen_inbox: lift": (
        "ends a protection, which shows more and takes nothing back"
    ),
    "portal/receipts: erase": "the name of a right in a list",
}
PETITIONS, UNDO = "/office/petitions", "Hoàn tác"
TOLD = "whoever was told of it is told that it is taken back"
NEWS = "/(office|my)/notices|mail:"
HEALTH = {"level": "province", "body": "Sở Y tế", "field": "Y tế"}


class UndoneTriage(Case):
    takes_back, at_once = ("/office/petitions/triage/undo",), True

    def do(self):
        self.page = self.send(CLERK, f"{PETITIONS}/26/triage", "/triage ", **HEALTH)

    def take_back(self):
        self.send(CLERK, self.page, "/undo")


class UndonePetitionMerge(Case):
    takes_back, at_once = ("office/casework/petitions/likeness: undo",), True
    stays = (Stays(TOLD, NEWS, "KN-0019"),)

    def do(self):
        self.page = self.send(CLERK, f"{PETITIONS}/27/compare/19", "act=merged")

    def take_back(self):
        self.send(CLERK, self.page, UNDO)


class UnmergedPetition(Case):
    takes_back = ("/office/petitions/{id}/compare/{other}",)
    stays = (
        Stays(TOLD, NEWS, "KN-0020"),
        Stays("the pair is now judged to differ", f"{PETITIONS}/28/compare/20"),
    )

    def do(self):
        self.send(CLERK, f"{PETITIONS}/28/compare/20", "act=merged")

    def follow(self):
        self.open("syt.khoi", "/office/answers/20")

    def take_back(self):
        self.send(CLERK, f"{PETITIONS}/28/compare/20", "act=(apart|unmerged)")


class RejoinedPetition(Case):
    takes_back = ("office/casework/petitions/likeness: rejoin",)

    def do(self):
        parts = [f"{self.words} một", f"{self.words} hai"]
        self.send(CLERK, f"{PETITIONS}/30/split", "Tách thành", part=parts)
        part = self.query("SELECT max(id) FROM petition")
        self.send(CLERK, f"{PETITIONS}/{part}/triage", "/triage ", **HEALTH)

    def take_back(self):
        self.send(CLERK, f"{PETITIONS}/30/split", "Nhập lại")


class UndonePetitionImport(Case):
    takes_back, at_once = ("office/casework/petitions: undo",), True

    def do(self):
        rows = f"Nội dung\tCơ quan trả lời\n{self.words}\tSở Y tế"
        preview = self.send(CLERK, f"{PETITIONS}/import?workspace=council", pasted=rows)
        self.page = self.send(CLERK, preview.path, "/import/")

    def take_back(self):
        self.send(CLERK, self.page.path, UNDO)


class UndonePetitionAnswer(Case):
    takes_back = ("/office/petitions/{id}/answer/undo", "office/casework/petitions/answering: undo")
    at_once = True
    stays = (Stays("the answer is a draft again", f"{PETITIONS}/17/answer"),)

    def do(self):
        answer = {"text": self.words, "claim": "explained", "day": self.day()}
        self.page = self.send(CLERK, f"{PETITIONS}/17/answer", "act=send", **answer)

    def take_back(self):
        self.send(CLERK, self.page, UNDO)
        self.open("HG017", "/my/notices")


class RemovedAnswerFile(Case):
    takes_back = ("office/casework/petitions/answering: remove",)
    PAGE = f"{PETITIONS}/18/answer"

    def prepare(self):
        self.send(CLERK, self.PAGE, "act=draft", text="Đang soạn")

    def do(self):
        self.send(CLERK, self.PAGE, "act=draft", files={"file": sample_file(self)})

    def take_back(self):
        self.send(CLERK, self.PAGE, "remove=")


class UndoneEvaluation(Case):
    takes_back, at_once = ("office/casework/petitions/evaluation: undo",), True
    stays = (
        Stays(TOLD, NEWS, "KN-0013|MARK"),
        Stays("the answer has a history", f"{PETITIONS}/13/answers", "^Đã xảy ra"),
    )

    def do(self):
        self.page = self.send(CLERK, f"{PETITIONS}/13/evaluate", "act=back", remark=self.words)

    def take_back(self):
        self.send(CLERK, self.page, UNDO)


class RemovedTypedLine(Case):
    takes_back = ("office/casework/petitions/meetings: remove",)
    PAGE = "/office/voter-meetings/typing/41"

    def do(self):
        self.send(CLERK, self.PAGE, "Ghi câu này", text=self.words)

    def take_back(self):
        self.send(CLERK, self.link(CLERK, self.PAGE, r"edit=\w{16}"), "Ghi|Lưu", removed="yes")


class UndoneVoterMeetingCancellation(Case):
    takes_back, at_once = ("office/casework/petitions/meetings: undo",), True
    stays = (
        Stays("calendars see a newer version", ".*ics$", "UID:voter-meeting-40@"),
        Stays(TOLD, NEWS, "08:00 10/01/2027"),
    )

    def do(self):
        self.page = self.send(CLERK, "/office/voter-meetings/40", "act=cancelled")

    def take_back(self):
        self.send(CLERK, self.page, UNDO)


class UndoneLetterStep(Case):
    takes_back, at_once = ("/office/letters/{id}/undo",), True

    def do(self):
        self.page = self.send(CLERK, "/office/letters/12/do?act=transfer", "/do", body="Sở Y tế")

    def take_back(self):
        self.send(CLERK, self.page, "/undo")


class RestoredLetterScan(Case):
    takes_back = ("office/casework/letters: remove", "office/casework/letters: restore")
    stays = (
        Stays("a removed scan can be restored", "/office/letters/3", "MARK|Lấy lại|Chưa có tệp"),
    )
    PAGE = "/office/letters/9"

    def prepare(self):
        self.send(CLERK, self.PAGE, "/scans ", files={"file": sample_file(self)})

    def do(self):
        self.send(CLERK, "/office/letters/3", "/scans ", files={"file": sample_file(self)})
        self.send(CLERK, self.PAGE, "act=remove")

    def take_back(self):
        self.send(CLERK, "/office/letters/3", "act=remove")
        self.send(CLERK, self.PAGE, "act=restore")


class RevokedPermit(Case):
    takes_back = ("office/casework/letters: revoke",)

    def do(self):
        self.send(ADMIN, "/office/letters/looks", "Cấp quyền", person=SECRETARY)

    def follow(self):
        self.open(SECRETARY, "/office/letters/4")

    def take_back(self):
        page = self.open(ADMIN, "/office/letters/looks")
        for form in page.forms:  # each holder has the same button
            if form.values().get("person") != [SECRETARY]:
                form.element.drop_tree()
        del page.forms
        self.send(ADMIN, page, "revoke=yes")


class UndoneReceptionDay(Case):
    takes_back, at_once = ("/office/reception/schedule/undo",), True
    stays = (
        Stays(TOLD, NEWS, "Lịch tiếp công dân.*06/01/2027"),
        Stays(TOLD, "/my$|mail:", r"\d+ thông báo chưa đọc", "HG001|mailbox"),
    )

    def do(self):
        day = {"day": self.day(2), "note": self.words, "person": "HG001"}
        self.page = self.send(CLERK, "/office/reception/schedule/new", **day)

    def take_back(self):
        self.send(CLERK, self.page, "/undo")


class ReinstatedReceptionDay(Case):
    takes_back = ("office/casework/letters/reception: cancel",)
    stays = (Stays(TOLD, NEWS, "tiếp công dân.*25/01/2027|^Tại Trụ sở tiếp"),)

    def do(self):
        self.send(CLERK, "/office/reception/schedule/4", "cancel")

    def take_back(self):
        self.send(CLERK, "/office/reception/schedule/4", "cancel")


class SeparatedVoterQuestions(Case):
    PAGE = "/office/sessions/1/voter-questions"
    takes_back = ("/office/sessions/{session}/voter-questions/{id}/separate",)
    stays = (Stays("a number is not given twice", PAGE, "Câu hỏi số [235]"),)

    def do(self):
        self.send(CLERK, self.PAGE, "act=group", row=["9", "10"])

    def take_back(self):
        self.send(CLERK, f"{self.PAGE}/9", "/separate")


class ReopenedSubmission(Case):
    takes_back = ("/office/inbox/{id}/reopen",)

    def prepare(self):
        self.send(CITIZEN, "/contact/petition", text=self.words, name="Lê Thị Mơ")
        self.page = f"/office/inbox/{self.query('SELECT max(id) FROM submission')}"
        self.open(CITIZEN, "/sent")

    def do(self):
        self.send(CLERK, f"{self.page}?way=decline", "way=decline")

    def take_back(self):
        self.send(CLERK, self.page, "/reopen")


class WithdrawnDataRequest(Case):
    takes_back = ("portal/receipts: withdraw",)
    stays = (
        Stays("the request stays, as withdrawn", "/office/erasure", "đã rút|STATUS"),
        Stays("her receipt says so", "portal:/sent", "Đã nhận, chờ cán bộ đọc"),
    )

    def prepare(self):
        receipt = self.send(CITIZEN, "/contact/petition", text="Sửa cầu", name="Lê Thị Mận")
        self.code = receipt.words(RECEIPT_CODE)

    def do(self):
        rights = self.send(CITIZEN, "/privacy", code=self.code)
        self.send(CITIZEN, rights, kind="objection", words=self.words)

    def take_back(self):
        self.send(CITIZEN, self.send(CITIZEN, "/privacy", code=self.code), "Rút yêu cầu")
