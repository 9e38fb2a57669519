"""Tasks, written questions and incoming papers that are taken back, and stay on record."""

from tests.twins.case import CLERK, DELEGATE, OFFICIAL, Case, Stays
from tests.twins.cases.undone_work import (
    NOTICES,
    READ,
    TASK_MAIL,
    TASKS,
    copy_link,
    draft_instruction,
)
from tests.twins.chores import sample_file

QUESTIONS = "/office/written-questions"
TASK = "/office/(tasks|work)"
LISTS = "/office/(tasks|work|assignments)"
TOLD = f"{NOTICES}|mail:"


def give_task(case: Case) -> str:
    """Give the Department of Health a task, and return its path."""
    case.send(CLERK, draft_instruction(case), "Giao 1|act=give")
    return last_task(case)


def last_task(case: Case) -> str:
    return f"{TASKS}/{case.query('SELECT max(id) FROM task')}"


def report_done(case: Case, task: str) -> None:
    work, files = task.replace("tasks", "work"), {"file": sample_file(case)}
    case.send(OFFICIAL, work, "act=send", files=files, text=case.words, claim="done")


def decide(case: Case, task: str, step: str) -> None:
    case.send(CLERK, f"{task}/decide/{step}", remark=case.words)


def ask_question(case: Case, topic: str) -> str:
    """Put and forward a delegate's written question, and return its key."""
    case.send(DELEGATE, "/my/questions/new", body="Sở Y tế", topic=topic, text=topic)
    id = case.query("SELECT max(id) FROM written_question")
    case.send(CLERK, f"/office/papers/question-letter/{id}", "/submit")
    paper = f"/office/outgoing/{case.query('SELECT max(id) FROM outgoing_paper')}"
    case.send(CLERK, paper, "/do/number")
    case.send(CLERK, paper, "upload", files={"file": sample_file(case)})
    case.send(CLERK, paper, "/do/scan")
    case.send(CLERK, paper, "state=sent")
    return str(id)


class WithdrawnTask(Case):
    takes_back = ("office/casework/tasks/detail: withdraw",)
    stays = (
        Stays("it is kept, marked as withdrawn", f"{TASK}/(20001|new)", "STATUS"),
        Stays("it is kept, marked as withdrawn", "/office/search", "Đã thu hồi.*MARK|kết quả cho"),
        Stays("the lead is told", NOTICES, "đã được thu hồi.*MARK"),
        Stays("earlier notices count as read", NOTICES, f"{READ}.*MARK"),
    )

    def do(self):
        self.task = give_task(self)
        work = self.task.replace("tasks", "work")
        self.send(OFFICIAL, f"{work}/extension", asked_due=self.day(30), reason=self.words)

    def take_back(self):
        decide(self, self.task, "withdraw")


class ReopenedTaskThatWasGivenUp(Case):
    takes_back = ("office/casework/tasks/detail: reopen",)
    stays = (
        Stays(
            "the lead is told both times", TOLD, "Tình trạng nhiệm vụ NV-0039|^Nội dung thử MARK"
        ),
        Stays("that news replaces the first", TOLD, "Được giao nhiệm vụ NV-0039"),
        TASK_MAIL,
    )

    def do(self):
        decide(self, f"{TASKS}/39", "give_up")

    def take_back(self):
        decide(self, f"{TASKS}/39", "reopen")


class ReopenedTaskGivenUpAgain(Case):
    takes_back = ("office/casework/tasks/detail: give-up",)
    stays = (Stays("the lead is told each time", NOTICES, "Tình trạng nhiệm vụ.*MARK"),)

    def prepare(self):
        self.task = give_task(self)
        decide(self, self.task, "give_up")

    def do(self):
        decide(self, self.task, "reopen")

    def take_back(self):
        decide(self, self.task, "give_up")


class RevokedLinkOfTask(Case):
    takes_back = ("office/casework/assignments: revoke",)
    stays = (
        Stays(
            "the link's log keeps its uses",
            "/office/tasks/46/link",
            "^(Nhật ký|Đã (cấp|mở|thu hồi)|Dùng khi)",
        ),
    )

    def do(self):
        copy_link(self, 46)

    def take_back(self):
        self.send(CLERK, f"{TASKS}/46/link", "revoke")


class WithdrawnRequestForExplanation(Case):
    takes_back = ("office/casework/tasks/escalation: withdraw",)
    stays = (
        Stays(
            "it is kept, marked as withdrawn",
            f"{TASK}/24/",
            "Đã rút yêu cầu|^Chưa yêu cầu|^Hiện không có",
        ),
        Stays("it is kept, marked as withdrawn", f"{TASKS}/escalation", "NV-0024|^Đã xử lý [23] "),
        Stays("the lead is told", TOLD, "Không cần giải trình nhiệm vụ NV-0024"),
        Stays("earlier notices count as read", NOTICES, f"{READ}.*MARK"),
    )

    def do(self):
        self.send(CLERK, f"{TASKS}/24/escalate/ask", question=self.words)

    def take_back(self):
        self.send(CLERK, f"{TASKS}/24/escalate", r"\?withdraw")


class WithdrawnWrittenQuestion(Case):
    takes_back = ("office/oversight/written_questions: withdraw",)
    stays = (
        Stays("it is kept, marked as withdrawn", f"/my$|{QUESTIONS}$", "MARK.*Đã rút"),
        Stays("it is kept, marked as withdrawn", f"(/my/questions|{QUESTIONS})/20001", "STATUS"),
        Stays("so is its task", f"{TASK}/20002", "STATUS"),
        Stays("so is its task", "/office/search", "Đã thu hồi.*MARK|kết quả cho"),
        Stays("its letter was issued", "/office/(outgoing|signing|papers/question-letter)"),
        Stays("its letter was issued", "/office/incoming", "^Văn bản đi 1[67] "),
        Stays("the lead is told", NOTICES, "đã được thu hồi.*MARK"),
        Stays("earlier notices count as read", NOTICES, f"{READ}.*MARK"),
    )

    def do(self):
        self.key = ask_question(self, self.words)

    def take_back(self):
        self.send(DELEGATE, f"/my/questions/{self.key}/withdraw", reason=self.words)


class ReopenedTaskOfQuestion(Case):
    takes_back = ("office/casework/tasks/detail: reopen",)
    stays = (
        Stays("the task keeps its report, and is unsatisfactory", f"{TASK}/10002"),
        Stays(
            "the task is unsatisfactory",
            LISTS,
            "Thuốc cho trạm y tế|^Chưa (hoàn thành 1[56]|đáp ứng yêu cầu [12]) ",
        ),
        Stays("the task is unsatisfactory", f"(/my/questions|{QUESTIONS})/10001", "^Hạn trả lời"),
        Stays(
            "it may be urged",
            f"/office$|{TASKS}/escalation",
            "^[45] nhiệm vụ chậm|^Cần bước tiếp theo [45] ",
        ),
        Stays("both sides are told", TOLD, "nhiệm vụ NV-0048|Thuốc cho trạm y tế|MARK"),
    )

    def prepare(self):
        ask_question(self, "Thuốc cho trạm y tế")
        self.task = last_task(self)

    def do(self):
        report_done(self, self.task)
        self.send(CLERK, self.task, "/decide/accept")

    def take_back(self):
        decide(self, self.task, "reopen")


class ReaddressedQuestion(Case):
    takes_back = ("/office/written-questions/{key}/{step}",)
    stays = (
        Stays("the refused task stays, as not implemented", f"{TASK}/10003"),
        Stays(
            "that one task counts",
            "/office/centre/ratings",
            "^([12] việc đóng|Bốn nhóm.* [45] |Nhiệm vụ được giao 1[01] |Năm 2027 có [45] )",
        ),
        Stays("that one task counts", TASKS, r"\b5[01]\b|^Trang trước| [23] Không thực hiện"),
        Stays("that one task counts", "/office/work$", "^Đã xong [78] "),
        Stays("a new task asks for the answer", f"{TASK}/40001", "STATUS"),
        Stays("a new task asks for the answer", f"{LISTS}|{TOLD}", "Xe cấp cứu|NV-00(49|53)"),
        Stays("a new task asks for the answer", f"{QUESTIONS}/10002", "^Hạn trả lời"),
    )

    def prepare(self):
        self.key = ask_question(self, "Xe cấp cứu")
        self.task = last_task(self)

    def do(self):
        decide(self, self.task, "give_up")

    def take_back(self):
        self.send(CLERK, f"{QUESTIONS}/{self.key}/readdress", body="Sở Y tế")


class ObjectionTakenOffAgenda(Case):
    takes_back = ("office/oversight/written_questions: remove",)
    stays = (
        Stays(
            "the delegate has accepted the answer instead",
            f"(/my/questions|{QUESTIONS})/10003",
            "STATUS|[Đđ]ồng ý|^Đã (kết thúc|trả lời)|^Việc tiếp theo",
        ),
        Stays(
            "the delegate has accepted the answer instead",
            f"/my$|/shelf/waiting|{QUESTIONS}$",
            "questions/10003|^[34]$",
        ),
    )

    def prepare(self):
        self.key = ask_question(self, "Bác sĩ về xã")
        self.send(CLERK, f"{QUESTIONS}/{self.key}/answer", notation="5/SYT", text="Đã bố trí.")

    def do(self):
        self.send(DELEGATE, f"/my/questions/{self.key}/object", objection=self.words)
        self.send(CLERK, f"{QUESTIONS}/{self.key}", "/agenda")

    def take_back(self):
        self.send(DELEGATE, f"/my/questions/{self.key}/accept")
        self.send(CLERK, f"{QUESTIONS}/{self.key}", "remove=")


class ReturnedIncomingPaper(Case):
    takes_back = ("/office/incoming/{id}/return",)
    stays = (
        Stays("the register keeps it, marked as returned", "/office/incoming"),
        Stays(
            "the register keeps it, marked as returned",
            "/office/search",
            "Đã trả lại.*MARK|kết quả cho",
        ),
        Stays("a used number", "/office/exchange", "Vào sổ đến số"),
        Stays("earlier notices count as read", NOTICES, f"{READ}.*văn bản đến số 4216"),
    )

    def do(self):
        entry = {"sender": "Sở Y tế", "title": self.words, "arrived": self.day()}
        self.send(CLERK, "/office/incoming/new", **entry)
        self.paper = f"/office/incoming/{self.query('SELECT max(id) FROM incoming_paper')}"
        self.send(CLERK, f"{self.paper}/assign", assignee="HG010", due=self.day(5))

    def take_back(self):
        self.send(CLERK, f"{self.paper}/return", reason=self.words)
