"""Sessions and meetings that are called off, what is taken out of them, and a removed map."""

from hub.meeting.people import Person, Role
from hub.meeting.sitting.membership import AddPerson, EndMandate
from tests.office.council.maps.province import collection, square
from tests.support.form_walk import Page
from tests.twins.case import (
    ADMIN,
    CLERK,
    DELEGATE,
    GUEST,
    Case,
    Stays,
)
from tests.twins.chores import sample_file

NO_TWINS = {
    "DeleteSession": "only pages send it: see the case of /office/sessions/{session}/delete",
    "GiveUpGroupRoom": "only a page sends it: see the case of …/groups/{room}/give-up",
    **dict.fromkeys(
        ("office/kit/preview: undo", "office/sessions/session/importing: remove"),
        "changes the preview of an import, which has stored nothing yet",
    ),
    "office/sessions/session/questioning: withdraw": (
        "repeats in public a closed sitting's WithdrawPromise, which has a case"
    ),
    "office/sessions/session/settings: undo": "the name of a setting",
    "/office/sessions/{session}/personnel/restore": (
        "only notes that the clerk has corrected the roster: "
        "tests/office/decisions/personnel/test_pages.py"
    ),
}
NEXT = 8  # the session that both councils prepare
PREPARED = f"/office/sessions/{NEXT}"
TOLD, JOURNAL = "the invitees are told", "the journal keeps what was done"
ASKED = "a moved meeting asks everybody again"
NOTICES, FEEDS = "/(my|office)/notices", "/(my|office)/calendar/feed"


def create_session(case: Case, days_ahead: int, **typed: str) -> str:
    """Create the council's next session, and return its path."""
    programme = "Khai mạc\nChất vấn và trả lời chất vấn"
    form = {"starts": case.day(days_ahead), "programme": programme, **typed}
    return case.send(CLERK, "/office/next-session", **form).path.partition("?")[0]


def save_meeting(case: Case, path: str, **typed) -> Page:
    """Send a meeting's form, and once more if it warns of a clash."""
    page = case.send(CLERK, path, "Tạo|Lưu", **typed)
    return page if "saved" in page.path else case.send(CLERK, page, "Tạo|Lưu|Vẫn")


def publish_week(case: Case) -> None:
    week = case.link(CLERK, "/office/publishing?kind=weeks", "/editions/weeks/")
    if case.is_offered(CLERK, week, publish := "/editions/weeks/[^/]* "):
        case.send(CLERK, week, publish)


def hand_out(case: Case, session: str) -> None:
    """Issue a document to a meeting's members."""
    intake = f"{session}/documents/intake"
    case.send(CLERK, intake, "/uploads", files={"file": sample_file(case)})
    file = case.query("SELECT max(id) FROM intake_file")
    item = case.meeting(int(session.rpartition("/")[2])).agenda[0]
    facts = {"item": item, "title": case.words, "kind": "report"}
    case.send(CLERK, f"{intake}?file={file}", f"files/{file}  ", **facts)
    version = case.query("SELECT max(id) FROM document_version")
    case.send(CLERK, f"{session}/documents/issue?versions={version}", "/issue")


class InNextSession(Case):
    def prepare(self):
        if NEXT not in self.council.server.schedule.outlines:
            assert create_session(self, 60) == PREPARED


class DeletedSession(InNextSession):
    takes_back = ("/office/sessions/{session}/delete",)
    stays = (
        Stays(
            "the delegates are told", "mail:", "MARK|thu hồi giấy triệu tập|^Khai mạc: |^Địa điểm: "
        ),
        Stays("a tablet is led away from it", r"/tablet\?session=9", "STATUS200 at /tablet,"),
        Stays("the Office keeps its papers, marked", "/office/search", "MARK.*Đã thu hồi|“MARK"),
    )

    def do(self):
        self.path = create_session(self, 8, name=self.words)
        hand_out(self, self.path)
        self.send(CLERK, f"{self.path}/convening", "/convening ")
        self.send(CLERK, f"{self.path}/publishing", "/publishing ", item=True, document=True)
        self.send(CLERK, f"{self.path}/publishing/preview", "/preview")

    def follow(self):
        publish_week(self)

    def take_back(self):
        self.send(CLERK, f"{self.path}/delete", "/delete")


class CancelledMeeting(Case):
    takes_back = ("/office/meetings/{session}/cancel",)
    stays = (
        Stays("it is marked as cancelled", "/my$|/office/meetings$", "MARK|^Đã hủy$"),
        Stays("calendars get it as cancelled", FEEDS, "MARK.*:CANCELLED"),
        Stays(
            TOLD, f"{NOTICES}|mail:", "Hủy họp.*MARK|^Kính gửi|Phòng họp số 2$|cũng hủy cuộc họp"
        ),
        Stays(TOLD, "/my$", "thông báo chưa đọc"),
        Stays("a tablet is led away from it", r"/tablet\?session=10", "STATUS200 at /tablet,"),
    )

    def do(self):
        facts = {"name": self.words, "agenda": self.words, "venue": "Phòng họp số 2"}
        typed = {"body": "Ban Văn hóa", "day": self.day(8), "guests": [DELEGATE, GUEST]}
        page = save_meeting(self, "/office/meetings/new", hour="14:00", **facts, **typed)
        self.path = page.path.partition("?")[0]
        hand_out(self, self.path.replace("meetings", "sessions"))

    def follow(self):
        publish_week(self)

    def take_back(self):
        self.send(CLERK, f"{self.path}/cancel", "/cancel")


class MeetingMovedBack(Case):
    takes_back = ("/office/meetings/{session}/edit",)
    stays = (
        Stays(
            TOLD,
            f"{NOTICES}|mail:",
            "Thay đổi lịch họp.*Thường trực|^08:00.*số 1$|^<link>|^Xin mở đường dẫn",
        ),
        Stays("calendars get a new version", FEEDS, "UID:meeting-7@"),
        Stays(ASKED, "/office/meetings/7", "Chưa trả lời|[Ss]ẽ dự|Vắng"),
        Stays(ASKED, "/office$", "người chưa trả lời: Cuộc họp Thường trực"),
        Stays(ASKED, "screen:7/attendance", "how=reply"),
        Stays("a new plan writes 0 for 0.0", "screen:[57]/plan", "width=0"),
    )

    def do(self):
        save_meeting(self, "/office/meetings/7/edit", day=self.day(9))

    def take_back(self):
        save_meeting(self, "/office/meetings/7/edit", day=self.day(7))


class UninvitedGuest(Case):
    takes_back = ("/office/meetings/{session}/edit",)

    def prepare(self):
        self.guests = [
            it.id for it in self.meeting(5).people.values() if it.roles == (Role.INVITEE,)
        ]
        hand_out(self, "/office/sessions/5")

    def do(self):
        save_meeting(self, "/office/meetings/5/edit", guests=[*self.guests, GUEST])

    def take_back(self):
        save_meeting(self, "/office/meetings/5/edit", guests=self.guests)


class RevokedGuestLink(Case):
    takes_back = ("office/planning/invitations: revoke",)
    path = "/office/meetings/6/people/KM03"

    def do(self):
        self.send(CLERK, self.path, "link=copy")

    def take_back(self):
        self.send(CLERK, self.path, "link=revoke")


class GivenUpGroup(InNextSession):
    takes_back = ("/office/sessions/{session}/groups/{room}/give-up",)
    stays = (
        Stays(JOURNAL, f"{PREPARED}/(minutes|replay)", r"event=|[Ss]ự kiện|\?at=|MARK"),
        Stays(JOURNAL, f"{PREPARED}/questioning/report", "Mã đối chiếu"),
        Stays(
            "the room stays known, so that no screen in it is lost", "screen:8/session", "to5.*MARK"
        ),
    )

    def do(self):
        self.send(CLERK, f"{PREPARED}/groups", count=1)
        self.room = list(self.meeting(NEXT).rooms)[-1]
        led = {"name": self.words, "presiding": DELEGATE}
        self.send(CLERK, f"{PREPARED}/groups", f"/{self.room} ", **led)

    def take_back(self):
        self.send(CLERK, f"{PREPARED}/groups", f"/{self.room}/give-up")


class RemovedRemoteRoom(InNextSession):
    takes_back = ("office/sessions/session/people: remove",)

    def do(self):
        self.send(CLERK, f"{PREPARED}/people", room_name=self.words)
        self.room = list(self.meeting(NEXT).rooms)[-1]

    def take_back(self):
        self.send(CLERK, f"{PREPARED}/people", f"remove={self.room} ")


class DroppedSessionRule(InNextSession):
    takes_back = ("/office/sessions/{session}/rules/drop",)

    def do(self):
        rule = {"name": self.words, "numerator": 3, "denominator": 4, "citation": self.words}
        self.send(CLERK, f"{PREPARED}/settings", "/rules ", **rule)

    def take_back(self):
        self.send(CLERK, f"{PREPARED}/settings", "/rules/drop")


class ResetMeetingSettings(Case):
    takes_back = ("/office/sessions/{session}/settings/reset",)

    def do(self):
        self.send(CLERK, "/office/sessions/6/settings", "/change", late_after_minutes=7)

    def take_back(self):
        self.send(CLERK, "/office/sessions/6/settings", "/reset")


class RemovedTopicProposal(InNextSession):
    takes_back = ("office/oversight/questioning_plan: remove",)

    def do(self):
        self.send(CLERK, f"{PREPARED}/questioning", author="Tổ số 1", proposal=self.words)

    def take_back(self):
        self.send(CLERK, f"{PREPARED}/questioning", "/plan/remove")


class DroppedTopic(InNextSession):
    takes_back = ("office/sessions/session/questioning: drop",)

    def do(self):
        self.send(CLERK, f"{PREPARED}/questioning", title=self.words, respondents=[GUEST])

    def take_back(self):
        self.send(CLERK, f"{PREPARED}/questioning", "/act/drop", reason=self.words)


class UnlistedRespondent(InNextSession):
    takes_back = ("office/sessions/session/questioning: unlist",)

    def do(self):
        holder = {"person": "KM05", "office": "Giám đốc", "body": self.words}
        self.send(CLERK, f"{PREPARED}/questioning", "/act/holder", **holder)

    def take_back(self):
        page = self.open(CLERK, f"{PREPARED}/questioning")
        for other in page.tree.xpath("//form[contains(@action, 'unlist')][not(*[@value='KM05'])]"):
            other.drop_tree()
        self.send(CLERK, page, "/act/unlist")


class MandateEndedInSession(Case):
    takes_back = ("EndMandate",)
    stays = (
        Stays(
            "the list keeps a former delegate",
            "/office/search|screen:1/people",
            "MARK|order: HG099",
        ),
        Stays("the list keeps a former delegate", "/office/prepare", r"\d+ người khác"),
        Stays("the account stays", "/office/roster", r"MARK|^\d+$"),
        Stays(JOURNAL, "/office/sessions/1/", "Mã đối chiếu"),
    )

    def do(self):
        person = Person(id="HG099", name=self.words, roles=(Role.DELEGATE,), mandate=True)
        self.command(AddPerson(person=person, reason=self.words))

    def take_back(self):
        self.command(EndMandate(person="HG099", reason=self.words))


class RoleTakenInSession(InNextSession):
    takes_back = ("/office/sessions/{session}/people/{person}",)

    def do(self):
        self.send(ADMIN, f"{PREPARED}/people/KM02", role=["invitee", "clerk"])

    def follow(self):
        for path in ("/office", "/office/letters", f"{PREPARED}/people"):
            self.open("KM02", path)

    def take_back(self):
        self.send(ADMIN, f"{PREPARED}/people/KM02", role=["invitee"])


class RemovedOutlines(Case):
    takes_back = ("office/council/maps: remove",)

    def prepare(self):
        self.send(ADMIN, "/office/maps", "remove=.*geojson")

    def do(self):
        outlines = f"{self.mark}.geojson", collection(square("Ưu Lộc", 107))
        self.send(ADMIN, "/office/maps", "/files", files={"file": outlines})

    def take_back(self):
        self.send(ADMIN, "/office/maps", f"remove=.*{self.mark}")
