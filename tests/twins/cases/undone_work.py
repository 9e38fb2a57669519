"""Undo buttons and removals in tasks, supervision and the incoming register."""

from tests.simulation.people import DEPARTMENT
from tests.twins.case import CLERK, OFFICIAL, Case, Stays
from tests.twins.chores import sample_file

NO_TWINS = {
    **dict.fromkeys(
        (
            "office/oversight/supervision/visits: remove",
            "office/oversight/supervision/visits: drop",
        ),
        "a script changes a phone's notes: "
        "tests/office/oversight/supervision/visits/test_in_browser.py",
    ),
    "office/oversight/supervision/visits: restore": (
        "only a label. `RestoredVisit` presses its button"
    ),
    "office/oversight/supervision/visits: reopen": (
        "only a label. `ReopenedRecordOfVisit` presses its button"
    ),
    "office/oversight/supervision/visits: unsign": (
        "only a label. `UnsignedRecordOfVisit` presses its button"
    ),
}
TASKS, VISITS, UNDO = "/office/tasks", "/office/supervision/visits", "Hoàn tác"
ABSENCES, HEARINGS = f"{TASKS}/absences", "/office/kpi/hearings"
PROMISE = "/office/ledger/thread?promise=3%3Anote-15"
MEMBER = "HG065"  # of the committee that leads task 17
NOTICES = "/(office|my)/notices"
CALENDAR_FEEDS = "/(office|my)/calendar/feed/ics"
READ = r"^\d\d:\d\d (?!chưa đọc)"  # begins a notice that no longer counts as unread
RETRACTED = "Quyết định vừa rồi về nhiệm vụ NV-"
# The lines that every mail with a task's link has, around its news.
TASK_MAIL = Stays(
    "a mail has gone",
    "mail:",
    "^(Kính gửi Sở|Nhiệm vụ NV-\\d+:|Hạn: |Theo: |Xem nhiệm vụ|Đường dẫn |Văn phòng Hội|<link>)",
)


def draft_instruction(case: Case) -> str:
    """Type an instruction for the Department of Health, and return the path of its sheet."""
    text = f"Giao Sở Y tế rà soát {case.mark}, hoàn thành trước ngày {case.day(6):%d/%m/%Y}."
    return case.send(CLERK, f"{TASKS}/new", title="Chủ tịch", day=case.day(), text=text).path


def copy_link(case: Case, task: int) -> str:
    """Return a new link on which a task's body reports."""
    case.send(CLERK, f"{TASKS}/{task}/link", r"\?copy")
    return case.visited[-1][1]


class Undone(Case):
    """`do` leaves the page with the Undo button in `page`."""

    at_once, person = True, CLERK

    def take_back(self):
        self.send(self.person, self.page, UNDO)


class UndoneGivingOfTask(Undone):
    takes_back = ("/office/tasks/new/undo",)

    def prepare(self):
        self.sheet = draft_instruction(self)

    def do(self):
        self.page = self.send(CLERK, self.sheet, "Giao 1|act=give")


class UndoneAcceptanceOfReport(Undone):
    takes_back = ("/office/tasks/{id}/undo",)
    stays = (
        Stays("the lead is told", f"{NOTICES}|mail:", f"{RETRACTED}0010"),
        TASK_MAIL,
    )

    def do(self):
        self.page = self.send(CLERK, f"{TASKS}/10/decide/accept?of=6", remark=self.words)


class UndoneWithdrawalOfTask(Undone):
    takes_back = ("/office/tasks/{id}/undo",)
    stays = (Stays("the lead is told", f"{NOTICES}|mail:", f"{RETRACTED}0039"),)

    def do(self):
        self.page = self.send(CLERK, f"{TASKS}/39/decide/withdraw", remark=self.words)


class UndoneChangeOfLead(Undone):
    takes_back = ("/office/tasks/{id}/undo",)
    stays = (
        Stays("the lead is told", "mail:", f"{RETRACTED}0033"),
        Stays("a mail has gone", "mail:", "NV-0033 đã chuyển|^Nạo vét"),
        Stays("a mail has gone", "/office/tasks/33", "Đã gửi"),
    )

    def do(self):
        self.page = self.send(CLERK, f"{TASKS}/33/decide/reassign", lead="Sở Y tế")


class UndoneReportOfOfficial(Undone):
    takes_back, person = ("/office/work/{id}/undo", "office/casework/tasks/doing: undo"), OFFICIAL

    def prepare(self):
        self.send(OFFICIAL, "/office/work/45", "act=draft", text=self.words, claim="partly_done")

    def do(self):
        self.page = self.send(OFFICIAL, "/office/work/45", "act=send")


class UndoneReportOnPaper(Undone):
    takes_back = ("/office/tasks/{id}/report/undo",)

    def prepare(self):
        typed = {"text": self.words, "claim": "done", "notation": "12/BC-STC", "day": self.day()}
        self.send(CLERK, f"{TASKS}/37/report", "act=draft", **typed)

    def do(self):
        self.page = self.send(CLERK, f"{TASKS}/37/report", "act=send")


class UndoneRequestOfDelegate(Undone):
    takes_back, person = ("/my/tasks/{id}/undo",), MEMBER

    def do(self):
        asked = {"asked_due": self.day(60), "reason": self.words}
        self.page = self.send(MEMBER, "/my/tasks/17/extension", **asked)


class UndoneRequestOnLink(Undone):
    takes_back, person = ("/task/{key}/undo",), DEPARTMENT
    stays = (
        Stays("the link's log keeps its uses", "/office/tasks/5/link", "^Đã (mở|xin|hoàn tác)"),
    )

    def prepare(self):
        self.url = copy_link(self, 5)

    def do(self):
        asked = {"asked_due": self.day(90), "reason": self.words}
        self.page = self.send(DEPARTMENT, f"{self.url}/extension", **asked)


class RemovedEvidenceOfReport(Case):
    takes_back = ("office/casework/tasks/doing: remove",)

    def prepare(self):
        self.send(OFFICIAL, "/office/work/9", "act=draft", text="Đang kiểm kê", claim="partly_done")

    def do(self):
        self.send(OFFICIAL, "/office/work/9", "act=draft", files={"file": sample_file(self)})

    def take_back(self):
        self.send(OFFICIAL, "/office/work/9", "remove=")


class UndoneRequestForExplanation(Undone):
    takes_back = ("office/casework/tasks/escalation: undo",)
    stays = (
        Stays("the lead is told", f"{NOTICES}|mail:", "Không cần giải trình nhiệm vụ NV-0024"),
        Stays("a mail has gone", "mail:", "MARK|Yêu cầu giải trình nhiệm vụ NV-0024"),
    )

    def do(self):
        self.page = self.send(CLERK, f"{TASKS}/24/escalate/ask", question=self.words)


class UndoneVerdictOnExplanation(Undone):
    takes_back = ("office/casework/tasks/escalation: undo",)
    stays = (
        Stays("the lead is told", f"{NOTICES}|mail:", f"{RETRACTED}0001"),
        Stays("a mail has gone", "mail:", "MARK|NV-0001 không được chấp nhận"),
    )

    def do(self):
        self.page = self.send(CLERK, f"{TASKS}/1/escalate", "act=refuse", verdict=self.words)


class RemovedUrging(Case):
    takes_back = ("office/casework/tasks/escalation: remove",)

    def do(self):
        self.send(CLERK, f"{TASKS}/38/escalate/steps/urge/entered", notation="901/HĐND-VP")

    def take_back(self):
        self.send(CLERK, f"{TASKS}/38/escalate", r"\?remove\d{5}")


class DroppedHearingOfKpi(Case):
    takes_back = ("office/casework/tasks/kpi: drop",)

    def do(self):
        self.page = self.send(CLERK, f"{HEARINGS}/entries", title=self.words, day=self.day())

    def take_back(self):
        self.send(CLERK, self.page.path, "Xóa|Bỏ")


class UndoneTargetOfKpi(Undone):
    takes_back = ("office/casework/tasks/kpi: undo",)

    def do(self):
        self.page = self.send(CLERK, f"{HEARINGS}/target", basis=self.words)


class RemovedAbsenceOfOfficial(Case):
    takes_back = ("office/casework/tasks/reminders: remove",)
    stays = (Stays("the deputy is told", "mail:syt.lam", "đã được sửa hoặc thu hồi"),)

    def do(self):
        days = {"first_day": self.day(12), "last_day": self.day(20)}
        self.send(OFFICIAL, ABSENCES, deputy="syt.lam", **days)

    def take_back(self):
        self.send(OFFICIAL, ABSENCES, "Xóa|Bỏ")


class UndoneAbsenceOfClerk(Undone):
    takes_back = ("office/casework/tasks/reminders: undo",)
    stays = (
        Stays("a mail has gone, and the deputy is told", "mail:vp02", "(?i)ủy quyền|^Hiệu lực từ"),
    )

    def do(self):
        days = {"first_day": self.day(), "last_day": self.day(20)}
        self.page = self.send(CLERK, ABSENCES, deputy="VP02", **days)


class RevokedCalendarOfTasks(Case):
    takes_back = ("office/casework/tasks/reminders: revoke",)

    def do(self):
        self.send(OFFICIAL, f"{TASKS}/feed")

    def take_back(self):
        self.send(OFFICIAL, f"{TASKS}/feed", "Thu hồi")


class UndoneWordOfVoters(Undone):
    takes_back = ("office/oversight/ledger: undo",)

    def do(self):
        said = {"place": "xã Ưu Lộc", "word": "not_done", "remark": self.words}
        self.page = self.send(CLERK, PROMISE, "heard=", **said)


class UndoneReturnOfAnswer(Undone):
    takes_back = ("office/oversight/ledger: undo",)
    stays = (
        Stays("a mail has gone, and the body is told", "mail:uuloc", "KN-0001|^Lý do: Cử tri"),
    )

    def do(self):
        self.page = self.send(CLERK, "/office/ledger", "Trả lại")


class UntiedPetition(Case):
    takes_back = ("office/oversight/ledger: untie",)
    thread = "/office/ledger/thread?question=1%3A264"

    def do(self):
        self.send(CLERK, self.thread, code="KN-0013")

    def take_back(self):
        self.send(CLERK, self.thread, "untie")


class UndoneSupervision(Undone):
    takes_back = ("/office/supervision/{id}/undo",)

    def do(self):
        days = {"first_day": self.day(30), "last_day": self.day(90)}
        planned = {"title": self.words, "by": "Thường trực", "bodies": "Sở Y tế"}
        self.page = self.send(CLERK, "/office/supervision/new", **planned, **days)


class UndoneVisit(Undone):
    takes_back = ("office/oversight/supervision/visits: undo",)

    def do(self):
        planned = {"place": "xã Ưu Lộc", "day": self.day(3), "departure": "07:00"}
        self.page = self.send(
            CLERK, "/office/supervision/4/visits/new", sites=self.words, **planned
        )


class RestoredVisit(Case):
    takes_back = (f"{VISITS}/{{id}}/act",)
    stays = (
        Stays("each change raises the sequence number", CALENDAR_FEEDS, "^UID:visit-5@"),
        Stays("those who go are told again", NOTICES, "Đi khảo sát phường Hương Trà Nam"),
        Stays("this counts as read", NOTICES, f"{READ}Thôi lịch khảo sát phường"),
    )

    def prepare(self):
        self.send(CLERK, f"{VISITS}/5", "act=going")

    def do(self):
        self.send(CLERK, f"{VISITS}/5", "act=cancelled")

    def take_back(self):
        self.send(CLERK, f"{VISITS}/5", "act=open")


class ReopenedRecordOfVisit(Case):
    takes_back = (f"{VISITS}/{{id}}/act",)
    stays = (Stays("each change raises the sequence number", CALENDAR_FEEDS, "^UID:visit-4@"),)

    def do(self):
        self.send(CLERK, f"{VISITS}/4", "act=closed")

    def take_back(self):
        self.send(CLERK, f"{VISITS}/4", "act=open")


class UnsignedRecordOfVisit(Case):
    takes_back = ("office/oversight/supervision/visits: close",)
    stays = (Stays("each change raises the sequence number", CALENDAR_FEEDS, "^UID:visit-3@"),)

    def do(self):
        self.send(CLERK, f"{VISITS}/3", "act=signed")

    def take_back(self):
        self.send(CLERK, f"{VISITS}/3", "act=closed")


class UndoneImportOfIncoming(Undone):
    takes_back = ("/office/incoming/undo",)
    stays = (
        Stays("a used number", "/office/(incoming|exchange)", "Số đến tiếp theo|Vào sổ đến số"),
    )

    def do(self):
        rows = f"Số đến\tNgày đến\tTác giả\tTrích yếu\n4300\t{self.day():%d/%m/%Y}\tSở Y tế\t"
        preview = self.send(CLERK, "/office/incoming/import", pasted=rows + self.words)
        self.page = self.send(CLERK, preview.path, "/import/").path
