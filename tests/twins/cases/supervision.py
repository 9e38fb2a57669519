"""Supervisions, their papers, visits and proposals that are taken back, and stay on record."""

from tests.twins.case import CLERK, DELEGATE, Case, Stays
from tests.twins.cases.undone_work import CALENDAR_FEEDS, NOTICES, READ, TASK_MAIL

SUPERVISION = "/office/supervision"
CALLED_OFF = (
    Stays("those who go are told", f"{NOTICES}|mail:", "Thôi lịch khảo sát xã Ưu Lộc"),
    Stays("those who go are told", "/my$", r"^Thông báo \d+ thông báo chưa đọc"),
    Stays("the earlier notice counts as read", NOTICES, f"{READ}Đi khảo sát xã Ưu Lộc"),
    Stays("it is marked as cancelled", "/my$|/(my|office)/calendar", "^(07:00 )?Khảo sát.*Đã hủy"),
    Stays("it is marked as cancelled", CALENDAR_FEEDS, "^UID:visit-2.*:CANCELLED"),
    Stays(
        "its pages say that it is cancelled", r"/(my|office/supervision)/visits/2\d{4}", "STATUS"
    ),
)


def plan_visit(case: Case, supervision: int) -> str:
    """Plan a visit, tell those who go, and return its path."""
    planned = {"place": "xã Ưu Lộc", "day": case.day(3), "departure": "07:00", "sites": case.words}
    page = case.send(CLERK, f"{SUPERVISION}/{supervision}/visits/new", going=True, **planned)
    return case.send(CLERK, page.path, "act=going").path


class ReopenedSupervision(Case):
    takes_back = ("/office/supervision/{id}/reopen",)
    stays = (
        Stays("the body is told twice", f"{NOTICES}|mail:", "Tình trạng nhiệm vụ NV-0024|mở lại"),
        Stays(
            "its notices count as read, and it is reminded later",
            NOTICES,
            "nhiệm vụ NV-0024, hạn|Quá hạn.*NV-0024",
        ),
        Stays("it is reminded later", "mail:", "Quá hạn.*NV-0024"),
        TASK_MAIL,
    )

    def do(self):
        self.send(CLERK, f"{SUPERVISION}/2/close", reason=self.words)

    def take_back(self):
        self.send(CLERK, f"{SUPERVISION}/2", "/reopen")


class ClosedSupervision(Case):
    takes_back = ("/office/supervision/{id}/close",)
    stays = (
        *CALLED_OFF,
        Stays(
            "it is kept, marked as closed",
            "/office/(supervision|ledger|search)",
            "MARK.*Đã kết thúc|kết quả cho",
        ),
        Stays("it is kept, marked as closed", "/office/(papers/)?supervision/20001", "STATUS"),
        Stays("the earlier notice counts as read", NOTICES, f"{READ}Được cử"),
    )

    def do(self):
        days = {"first_day": self.day(1), "last_day": self.day(90)}
        planned = {"title": self.words, "by": "Thường trực", "bodies": "Sở Y tế"}
        self.send(CLERK, f"{SUPERVISION}/new", **planned, **days)
        self.id = self.query("SELECT max(id) FROM supervision")
        self.send(CLERK, f"{SUPERVISION}/{self.id}/delegation", head=DELEGATE)
        plan_visit(self, self.id)

    def take_back(self):
        self.send(CLERK, f"{SUPERVISION}/{self.id}/close", reason=self.words)


class UnrecordedNoticeOfSupervision(Case):
    takes_back = ("/office/supervision/{id}/papers/{kind}/unrecord",)
    stays = (Stays("the earlier notice counts as read", NOTICES, f"{READ}.*903/TB"),)
    paper = f"{SUPERVISION}/5/papers/notice"

    def do(self):
        self.send(CLERK, f"{self.paper}/issued", notation="903/TB-BKTNS", day=self.day())

    def follow(self):
        self.open("HG017", "/office/notices")

    def take_back(self):
        self.send(CLERK, f"{self.paper}/unrecord")


class CancelledVisit(Case):
    takes_back = ("office/oversight/supervision/visits: cancel",)
    stays = (
        *CALLED_OFF,
        Stays("a mail has gone", "mail:", r"^(--$|Chọn việc nào|Subject: \d+ thông báo)"),
        Stays(
            "the filter offers the body of a cancelled visit", "/office/calendar$", "^Ban Văn hóa"
        ),
    )

    def do(self):
        self.visit = plan_visit(self, 4)

    def take_back(self):
        self.send(CLERK, self.visit, "act=cancelled")


class WithdrawnProposalOfDelegate(Case):
    takes_back = ("/my/supervision/{id}/withdraw",)
    stays = (
        Stays(
            "it is kept, marked as withdrawn",
            "/(my|office)/supervision",
            r"MARK.*Đã rút|^Đề xuất của tôi|đã rút \(1\)",
        ),
    )

    def do(self):
        days = {"first_day": self.day(60), "last_day": self.day(120)}
        self.send(DELEGATE, "/my/supervision", title=self.words, programme="council", **days)

    def take_back(self):
        self.send(DELEGATE, "/my/supervision", "/withdraw")


class UnrecordedProgramme(Case):
    takes_back = ("/office/supervision/programmes/{year}/{body}/unrecord",)
    stays = (
        Stays(
            "its supervision is kept, marked as closed",
            "/office/(supervision|ledger|search)",
            "MARK.*Đã kết thúc|kết quả cho",
        ),
        Stays(
            "its supervision is kept, marked as closed",
            "/office/(papers/)?supervision/20002",
            "STATUS",
        ),
    )
    path = f"{SUPERVISION}/programmes/2027/standing"

    def prepare(self):
        days = {"first_day": self.day(2), "last_day": self.day(90)}
        self.send(CLERK, f"{self.path}/new", title=self.words, **days)
        self.send(CLERK, self.path, "/decide.*Đưa vào")

    def do(self):
        self.send(CLERK, f"{self.path}/issued", notation="902/CTr-TTHĐND", day=self.day())

    def take_back(self):
        self.send(CLERK, self.path, "/unrecord")
