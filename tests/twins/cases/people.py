"""Mandates, posts, duties and accounts that are given and taken away, or ended and restored."""

import re

from tests.simulation.people import DEPARTMENT
from tests.support.form_walk import Page
from tests.twins.case import ADMIN, CLERK, DELEGATE, HEAD, OFFICIAL, TECHNICIAN, Case, Stays

NO_TWINS = {
    **dict.fromkeys(
        ("/account/sso/unlink", "office/council/accounts: unlink"),
        "needs an identity provider: tests/office/council/sso/test_sign_in.py",
    ),
    **dict.fromkeys(
        ("/office/admin/backups/restore", "/set-up/{token}/restore"),
        "replaces the installation: tests/office/administration/admin/backups/test_second_pc.py",
    ),
    "office/administration/admin/backups: close": (
        "follows a restore: tests/office/administration/admin/backups/test_restored_accounts.py"
    ),
    "/sign-in/reset": (
        "needs the recovery code: tests/office/administration/admin/backups/test_reset.py"
    ),
    "/office/admin/connections/zalo/disconnect": "needs Zalo: tests/office/kit/zalo/test_zalo.py",
    "/office/admin/models/{purpose}/remove": (
        "needs a model: tests/office/administration/admin/models/test_models.py"
    ),
    "office/administration/admin: remove": (
        "needs a server with TLS: tests/office/administration/admin/test_certificates.py"
    ),
    "office/papers/signing: remove": (
        "needs a signing device: tests/office/papers/signing/test_recorded.py and"
        " tests/office/papers/signing/test_views.py"
    ),
    **dict.fromkeys(
        ("office/papers/signing/mobile: cancel", "office/papers/signing/mobile: unlink"),
        "needs the signing service: tests/office/papers/signing/mobile/test_signing.py",
    ),
    "office/oversight/centre/sharing: withdraw": (
        "needs a second council: tests/office/oversight/centre/sharing/test_sharing.py"
    ),
    "office/oversight/centre/wall: withdraw": (
        "needs a display: tests/office/oversight/centre/wall/test_wall.py"
    ),
    "/office/rehearsal/stop": "stops another process: tests/office/test_rehearsing.py",
    "office/council/roster: reinstate": (
        "the name of the form that ends a suspension, which has a case"
    ),
    "/office/setup/end": "the guide's last step, which takes nothing back",
    "office/sessions/session/membership: close": (
        "closes the accounts of an import's leavers, as the case of /office/roster/{id}/leave does"
    ),
}
ROSTER, UNITS = "/office/roster", "/office/units"
TOLD, CLOSED = "the taking back is announced", "the account stays, marked as closed"
NOTICES = "/my$|/(my|office)/notices"


def confirm(case: Case, person: str, page: Page) -> Page:
    """Accept the proposed hand-over, if the page asks for one."""
    asks = page.tree.xpath("//form[@id='holdings']")
    return case.send(person, page, "Bàn giao|Lưu") if asks else page


def mandate_of(case: Case, person: str) -> str:
    """Return the path of a delegate's mandate."""
    return f"{ROSTER}/{case.query(f"SELECT id FROM roster_mandate WHERE person = '{person}'")}"


def unit_named(case: Case, name: str) -> str:
    return f"{UNITS}/{case.query(f"SELECT id FROM unit WHERE name = '{name}'")}"


def suspend(case: Case, person: str, days_ago: int = 0) -> None:
    form = f"{mandate_of(case, person)}/suspensions/new"
    confirm(case, CLERK, case.send(CLERK, form, day=case.day(-days_ago), paper=case.words))


class UndoneNewDelegate(Case):
    takes_back, at_once = ("/office/roster/undo",), True
    stays = (
        Stays(
            "an id is never given twice, so its account stays, without a card or a right",
            "/office/(roster|units)",
            r"MARK|^\d+$|^Thôi làm đại biểu \(|^Khi đóng tài khoản|^Đã xóa khỏi danh sách",
        ),
    )

    def do(self):
        self.page = self.send(CLERK, f"{ROSTER}/new", name=self.words, group="1")

    def take_back(self):
        self.send(CLERK, self.page, "/undo")


class DelegateWhoNeverServed(Case):
    takes_back = ("/office/roster/{id}/leave", "office/council/roster: close")
    stays = (Stays(CLOSED, "/office/roster$", "MARK.*Đã khóa"),)

    def do(self):
        self.send(CLERK, f"{ROSTER}/new", name=self.words, group="2")
        self.path = f"{ROSTER}/{self.query('SELECT max(id) FROM roster_mandate')}"
        self.send(CLERK, f"{self.path}/posts/new", body="Ban Pháp chế")

    def take_back(self):
        confirm(self, CLERK, self.send(CLERK, f"{self.path}/leave", close=True))


class ResumedMandate(Case):
    takes_back = ("/office/roster/{id}/resume",)
    stays = (
        Stays(
            "she is invited again",
            f"{NOTICES}|mail:hg010",
            r"Giấy mời: |^08:00|^Kính gửi|^Xin mở|^Thông báo \d+ thông báo chưa đọc",
            "HG010|mailbox",
        ),
        Stays("calendars get a new version", "/(my|office)/calendar/feed", "UID:meeting-[567]@"),
        Stays("a new plan writes 0 for 0.0", "screen:[567]/plan", "width=0"),
    )

    def do(self):
        form = f"{mandate_of(self, HEAD)}/leave"
        confirm(self, CLERK, self.send(CLERK, form, reason=self.words))

    def take_back(self):
        self.send(CLERK, f"/office/people/{HEAD}", "/resume")


class MistakenSuspension(Case):
    takes_back = ("/office/roster/{id}/suspensions/{suspension}/delete",)

    def prepare(self):
        self.open("HG032", "/my")

    def do(self):
        suspend(self, "HG032")

    def take_back(self):
        self.send(CLERK, "/office/people/HG032", "/delete")


class ReinstatedDelegate(Case):
    takes_back = ("/office/roster/{id}/suspensions/{suspension}/end",)
    stays = (
        Stays("the suspension stays on record", "/office/(people/HG033|roster/33/suspensions)"),
        Stays(
            "he was suspended on the day on which this form closed",
            "/my$|/office/(decisions|opinions/1)",
            "chất vấn về việc gì|Phiếu xin ý kiến đã nhận|đã cho ý kiến|Dạy thêm|sử dụng đất công",
            "HG033|VP01|QT01",
        ),
    )

    def prepare(self):
        self.open("HG033", "/my")

    def do(self):
        suspend(self, "HG033", days_ago=1)

    def take_back(self):
        form = self.link(CLERK, "/office/people/HG033", r"/suspensions/\d+/end")
        self.send(CLERK, form, paper=self.words)


class EndedCommitteePost(Case):
    takes_back = ("/office/roster/{id}/posts/{post}",)
    stays = (Stays(TOLD, "mail:hg002", "Thu hồi giấy mời|^08:00|^Kính gửi|cũng hủy cuộc họp"),)

    def do(self):
        form = f"{mandate_of(self, DELEGATE)}/posts/new"
        self.send(CLERK, form, body="Ban Pháp chế", title=self.words)

    def take_back(self):
        post = self.query(f"SELECT id FROM post WHERE title = '{self.words}'")
        confirm(self, CLERK, self.send(CLERK, f"{mandate_of(self, DELEGATE)}/posts/{post}"))


class RemovedDepartmentPost(Case):
    takes_back = ("office/council/units: remove",)
    stays = (
        Stays(
            TOLD,
            "/office/notices|mail:syt",
            r"đã được sửa hoặc thu hồi|^--$|<link>$|^Subject: \d thông báo",
        ),
    )

    def do(self):
        form = f"{unit_named(self, 'Sở Tài chính')}/posts/new"
        self.send(ADMIN, form, person=OFFICIAL, title=self.words, rank="head")

    def take_back(self):
        post = self.query(f"SELECT id FROM post WHERE title = '{self.words}'")
        confirm(self, ADMIN, self.send(ADMIN, f"{UNITS}/posts/{post}", "remove"))


class UndoneDeputy(Case):
    takes_back, at_once = ("/office/units/undo",), True
    stays = (Stays("it began today, so its mail has gone", "mail:syt.khoi", "ủy quyền|^Hiệu lực"),)

    def do(self):
        post = self.query("SELECT id FROM post WHERE person = 'syt.lam'")
        form = f"{UNITS}/posts/{post}/deputies/new"
        self.page = self.send(ADMIN, form, person=OFFICIAL, last_day=self.day(20))

    def take_back(self):
        self.send(ADMIN, self.page, "/undo")


class UndoneUnitMerger(Case):
    takes_back = ("/office/units/{id}/merge",)
    stays = (
        Stays(TOLD, "/office/notices|mail:syt", "Việc sáp nhập Sở Xây dựng đã được hoàn tác"),
        Stays(
            "a reminder has gone meanwhile", "/office/notices", "vẫn chưa trả lời 7845918", CLERK
        ),
        Stays(
            "a body that had some work is shown that it has moved",
            "/office/(cases/392|work/36)",
            "STATUS",
            OFFICIAL,
        ),
    )

    def do(self):
        self.path = f"{unit_named(self, 'Sở Xây dựng')}/merge"
        self.send(ADMIN, self.path, heir="Sở Y tế")

    def take_back(self):
        self.send(ADMIN, self.path, "undo")


class RemovedClerksDuty(Case):
    takes_back = ("/office/people/{person}/{act}",)
    stays = (
        Stays(
            "the session's list keeps her, with the role marked as ended",
            "/office/(prepare|sessions/1)|screen:1/people",
            r"Mỹ Hạnh|uuloc.hanh|9[89]/9[89] người|1[34] người khác|^Tất cả 9[89]",
        ),
        Stays(
            "the journal is longer",
            "/office/sessions/1/",
            r"\d+ sự kiện|Mã đối chiếu|có diễn biến mới",
        ),
        Stays(
            "she is on a list, and links have other numbers",
            "/office/people/uuloc.hanh",
            r"^Chưa cấp thẻ|\(#\d+\)",
        ),
    )
    page = "/office/people/uuloc.hanh"

    def do(self):
        self.send(ADMIN, self.page, "/standing", **{"role-clerk": True})
        self.send(ADMIN, "/office/sessions/1/people", "/clerks .*Hạnh")

    def follow(self):
        for path in ("/office", "/office/letters", "/office/sessions/1/people"):
            self.open("uuloc.hanh", path)

    def take_back(self):
        confirm(self, ADMIN, self.send(ADMIN, self.page, "/standing", **{"role-clerk": False}))


class ClosedStaffAccount(Case):
    takes_back = ("office/council/accounts: close",)
    stays = (Stays(CLOSED, "/office/(roster$|people/vp.thu)", "MARK.*Đã khóa|STATUS", ADMIN),)

    def do(self):
        self.send(ADMIN, ROSTER, login="vp.thu", name=self.words, **{"role-clerk": True})

    def take_back(self):
        confirm(self, ADMIN, self.send(ADMIN, "/office/people/vp.thu", "/close"))


class ReopenedAccount(Case):
    takes_back = ("/office/people/{person}/{act}",)
    stays = (Stays("closing ends all sign-ins", "/office/people/HG034"),)

    def prepare(self):
        self.open("HG034", "/my")

    def do(self):
        confirm(self, ADMIN, self.send(ADMIN, "/office/people/HG034", "/close"))

    def take_back(self):
        self.send(ADMIN, "/office/people/HG034", "/open")


class RejoinedPerson(Case):
    takes_back = ("/office/partings/{id}/rejoin",)
    stays = (
        Stays("the parting stays on record", "/office/partings/", "STATUS"),
        Stays(CLOSED, "/office/roster$", "HG087.*Đã khóa"),
    )

    def prepare(self):
        self.open("HG035", "/my")

    def do(self):
        self.page = self.send(CLERK, "/office/people/HG035/part", day=self.day(-30))

    def take_back(self):
        self.send(CLERK, self.page.path, "/rejoin")


class EndedDesk(Case):
    takes_back = ("/office/desks/end",)
    stays = (
        Stays(
            "machines that were seen stay listed, under random marks",
            "/office/devices",
            r"^Máy này: |Chưa ai đăng nhập|^\d+$",
        ),
    )

    def do(self):
        machine = self.council.open(self.council.people.present[DEPARTMENT], "/sign-in")
        mark = re.search(r"Máy này: (\w{6})", machine.words())[1]
        self.send(TECHNICIAN, "/office/devices", "/desks/make", mark=mark)

    def take_back(self):
        self.send(TECHNICIAN, "/office/devices", "/desks/end")
