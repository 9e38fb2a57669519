"""Rows of registers, calendars and settings that are added and removed again."""

from tests.twins.case import CLERK, DELEGATE, Case, Stays
from tests.twins.chores import sample_file

NO_TWINS = {
    **dict.fromkeys(
        ("office: close", "office: undo", "office/kit/lists: close", "office/kit/notices: close"),
        "the name of an icon",
    ),
    **dict.fromkeys(
        (
            "office/public/news: cancel",
            "office/public/news: remove",
            "office/public/news: undo",
            "portal/phone: remove",
        ),
        "a script changes a form that is not sent yet",
    ),
}
GUESTS = "/office/guests"


class DeletedRow(Case):
    takes_back = ("office/kit/register: delete",)

    def do(self):
        self.send(CLERK, f"{GUESTS}/new", name=self.words, day=self.day())

    def take_back(self):
        self.send(CLERK, self.send(CLERK, self.link(CLERK, GUESTS, self.mark), "act=delete"))


class UndoneDeletion(Case):
    takes_back, at_once = ("office/kit/register: undo", "office/kit/acts: undo"), True

    def do(self):
        self.page = self.send(CLERK, self.send(CLERK, f"{GUESTS}/1", "act=delete"))

    def take_back(self):
        self.send(CLERK, self.page, "Hoàn tác")


class UndoneImport(Case):
    takes_back, at_once = ("office/kit/imports: undo",), True

    def do(self):
        rows = f"Họ và tên\tCơ quan, đơn vị\n{self.words}\tSở Y tế"
        preview = self.send(CLERK, f"{GUESTS}/import", pasted=rows)
        self.page = self.send(CLERK, preview.path, "/import/")

    def take_back(self):
        self.send(CLERK, self.page.path, "Hoàn tác")


class RemovedFile(Case):
    takes_back = ("office/kit/files: remove",)
    stays = (Stays("it can be restored for 30 days", "/office/bills/1", "đã gỡ|Lấy lại|MARK"),)

    def do(self):
        self.send(CLERK, "/office/bills/1", "upload", files={"file": sample_file(self)})

    def follow(self):
        self.open("QH01", "/my/bills/1")

    def take_back(self):
        self.send(CLERK, "/office/bills/1", "act=remove")


class RestoredFile(Case):
    takes_back = ("office/kit/files: restore",)

    def prepare(self):
        self.send(CLERK, f"{GUESTS}/3", "upload", files={"file": sample_file(self)})

    def do(self):
        self.send(CLERK, f"{GUESTS}/3", "act=remove")

    def take_back(self):
        self.send(CLERK, f"{GUESTS}/3", "act=restore")


class DroppedView(Case):
    takes_back = ("office/kit/lists: drop",)

    def do(self):
        self.page = self.send(CLERK, "/office/petitions?q=cầu", name=self.words)

    def take_back(self):
        self.send(CLERK, self.page.path, "Bỏ|Xóa")


class RemovedBillComment(Case):
    takes_back = ("/office/bills/{id}/remove",)

    def do(self):
        self.send(CLERK, "/office/bills/1", text=self.words)

    def take_back(self):
        comment = self.query(f"SELECT id FROM bill_comment WHERE text = '{self.words}'")
        self.send(CLERK, f"/office/bills/1?comment={comment}", "/remove")


class RemovedOwnBillComment(Case):
    takes_back = ("/my/bills/{id}/remove",)

    def do(self):
        self.send("QH01", "/my/bills/1", text=self.words)

    def take_back(self):
        comment = self.query(f"SELECT id FROM bill_comment WHERE text = '{self.words}'")
        self.send("QH01", f"/my/bills/1?comment={comment}", "/remove")


class UndoneDeadlineRule(Case):
    takes_back, at_once = ("/office/deadlines/undo",), True

    def do(self):
        rule = {"code": "erasure_request_extension", "days": 3, "first_day": self.day()}
        self.page = self.send(CLERK, "/office/deadlines/new", basis=self.words, **rule)

    def take_back(self):
        self.send(CLERK, self.page, "/undo")


class DroppedDayOff(Case):
    takes_back = ("/office/deadlines/calendar/drop",)

    def do(self):
        self.send(CLERK, "/office/deadlines/calendar/new", note=self.words, first_day=self.day(25))

    def take_back(self):
        self.send(CLERK, "/office/deadlines", "/drop")


class RemovedCalendarLine(Case):
    takes_back = ("/office/calendar/week/lines/{id}/remove",)

    def do(self):
        self.send(CLERK, "/office/calendar/week/lines/new", title=self.words, day=self.day(8))

    def follow(self):
        week = self.link(CLERK, "/office/publishing?kind=weeks", "/editions/weeks/")
        if self.is_offered(CLERK, week, publish := "/editions/weeks/[^/]* "):
            self.send(CLERK, week, publish)

    def take_back(self):
        self.send(
            CLERK,
            self.link(CLERK, f"/office/calendar?day={self.day(8)}", r"/lines/\d{5}"),
            "/remove",
        )


class RevokedCalendarAddress(Case):
    takes_back = ("office/planning/calendars: revoke", "office: revoke")

    def do(self):
        self.send(DELEGATE, "/my/calendar/feed")

    def take_back(self):
        self.send(DELEGATE, "/my/calendar/feed", "Thu hồi|Ngừng|Hủy")


class RevokedKey(Case):
    takes_back = ("/office/centre/keys/{id}/revoke",)
    stays = (Stays("the list keeps a revoked key", "/office/centre/keys", "MARK.*Thu hồi"),)

    def do(self):
        self.send(CLERK, "/office/centre/keys", name=self.words, purpose="data")

    def take_back(self):
        self.send(CLERK, "/office/centre/keys", r"/\d{5}/revoke")


class RemovedEmblem(Case):
    takes_back = ("office/public/publishing/look: remove",)

    def do(self):
        self.send(CLERK, "/office/portal-look", files={"file": sample_file(self, "png")})

    def take_back(self):
        self.send(CLERK, "/office/portal-look", remove=True)


class DroppedCouncilRule(Case):
    takes_back = ("/office/bodies/council/rules/drop",)

    def do(self):
        rule = {"name": self.words, "numerator": 3, "denominator": 4, "citation": self.words}
        self.send(CLERK, "/office/bodies/council", "/rules ", **rule)

    def take_back(self):
        self.send(CLERK, "/office/bodies/council", "/rules/drop")


class DeletedArticle(Case):
    takes_back = ("/office/news/{id}/delete",)

    def do(self):
        self.page = self.send(CLERK, "/office/news/new", title=self.words)

    def take_back(self):
        self.send(CLERK, self.page.path, "/delete")


class DeletedOpinionForm(Case):
    takes_back = ("office/decisions/opinions: delete",)

    def do(self):
        asked = {"question": self.words, "options": "Có\nKhông", "day": self.day(5)}
        self.page = self.send(CLERK, "/office/opinions/new", **asked)

    def take_back(self):
        self.send(CLERK, self.page.path, "act=delete")


class DeletedWrittenBallot(Case):
    takes_back = (
        "office/decisions/opinions/decisions: delete",
        "office/decisions/opinions/decisions: remove",
    )

    def do(self):
        asked = {"question": self.words, "day": self.day(5), "body": "Thường trực"}
        self.page = self.send(CLERK, "/office/decisions/new", **asked)
        self.send(CLERK, self.page.path, "/files", files={"file": sample_file(self)})

    def take_back(self):
        self.send(CLERK, self.page.path, "remove=")
        self.send(CLERK, self.page.path, "/delete")


class DeletedConsultation(Case):
    takes_back = ("office/public/consultations: delete",)

    def do(self):
        self.page = self.send(CLERK, "/office/consultations/new", about=self.words)

    def take_back(self):
        self.send(CLERK, self.page.path, "act=delete")
