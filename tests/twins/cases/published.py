"""What delegates and the public have had: documents, results, resolutions and news."""

from hub.meeting.votes.vote_results import AnnulVote
from hub.meeting.votes.vote_start import PrepareVote
from tests.twins.case import CHAIR, CLERK, SESSION, Case, Stays
from tests.twins.chores import DOCUMENTS, PUBLISHING, issue_document, sample_file

EDITIONS = "/office/publishing/editions"
PUBLIC_COPY = "/office/documents/versions/{version}/public-copy"
KEPT_PAPER = (
    Stays(
        "the office keeps it, marked", "/office/(search|sessions/1/documents)", "MARK.*Đã thu hồi"
    ),
    Stays("and so finds it", "/office/search", "kết quả cho “MARK"),
    Stays("and opens it", r"/office/.*versions[/=]2\d{4}", "STATUS", CLERK),
    Stays(
        "its lists count their rows, marked ones too",
        "/office/sessions/1/documents",
        r"^(Tất cả|Đã chọn trong|Đã thu hồi|Đã xếp vào chương trình) \d|^\d+ tệp",
    ),
    Stays("tablets are told why it is gone", "/shelf$", r"^\.withdrawn: .*MARK"),
)
WITHDRAWN = "Công khai bản 1|Gỡ bản 1|Lịch sử|Đã gỡ|Chưa công khai"


def publish(case: Case, kind: str, key: str) -> None:
    """Publish something, if this council has it and it has changed."""
    if case.is_offered(CLERK, path := f"{EDITIONS}/{kind}/{key}", f"{path} "):
        case.send(CLERK, path, f"{path} ")


def publish_changes(case: Case) -> None:
    """Publish the session with all items and documents, unless nothing has changed."""
    case.send(CLERK, PUBLISHING, "/publishing ", item=True, document=True, minutes=False)
    if case.is_offered(CLERK, preview := f"{PUBLISHING}/preview", "/preview"):
        case.send(CLERK, preview, "/preview")


def follow_draft(case: Case, item: str) -> str:
    """Put an item of the agenda on the board of drafts, and return its page."""
    case.send(CLERK, f"/office/sessions/{SESSION}/drafts", "/take", item=[item])
    return f"/office/drafts/{case.query('SELECT max(id) FROM session_draft')}"


class SessionCase(Case):
    def follow(self):
        publish_changes(self)


class WithdrawnDocument(SessionCase):
    takes_back = ("/office/sessions/{session}/documents/versions/{version}/withdraw",)
    stays = (
        *KEPT_PAPER,
        Stays(
            "its dossier has it as withdrawn, with its history",
            "/office/sessions/1/documents/(items/i41|versions/4/)",
        ),
    )

    def do(self):
        self.version = issue_document(self, "i41")

    def take_back(self):
        self.send(CLERK, f"{DOCUMENTS}/versions/{self.version}/withdraw", "/withdraw")


class RestrictedDocument(SessionCase):
    takes_back = ("/office/sessions/{session}/documents/issue",)

    def prepare(self):
        self.page = f"{DOCUMENTS}/issue?versions={issue_document(self, 'i42')}"
        self.take_back()

    def do(self):
        self.send(CLERK, self.page, "/issue", to="all")

    def take_back(self):
        self.send(CLERK, self.page, "/issue", to="named", person=[CHAIR])


class BlackedOutDocument(SessionCase):
    takes_back = (PUBLIC_COPY,)

    def prepare(self):
        self.page = PUBLIC_COPY.format(version=issue_document(self, "i44"))
        self.take_back()
        self.send(CLERK, self.page, "Tạo bản")

    def do(self):
        self.send(CLERK, self.page, "remove=")

    def take_back(self):
        self.send(CLERK, self.page, phrase=self.mark)


class WithdrawnDraftResolution(SessionCase):
    takes_back = ("/office/drafts/{id}/withdraw",)
    stays = (
        *KEPT_PAPER,
        Stays("the board keeps it, marked", "/office/(drafts/2|sessions/1/drafts)"),
    )

    def do(self):
        self.page = follow_draft(self, "i50")
        issue_document(self, "i50")

    def take_back(self):
        self.send(CLERK, f"{self.page}/withdraw", "/withdraw")


class AnnulledPublishedResult(SessionCase):
    takes_back = ("AnnulVote",)
    stays = (
        Stays(
            "the portal lists it, marked and without figures", "portal:/", "MARK.*Kết quả đã bị hủy"
        ),
        Stays("and says so", "portal:/sessions/1", r"^Có 1 lần biểu quyết bị hủy"),
        Stays(
            "in a list that counts it apart", "portal:/sessions/1/votes", r"^1[67] lần biểu quyết"
        ),
        Stays("its own page is gone", "portal:/sessions/1/votes/", "STATUS410"),
        Stays("the hall is told", "screen:1/scene", "kind=speaker"),
        Stays(
            "it is the last vote, marked",
            "screen:1/vote$",
            "stage=annulled|id=866|^.(result|tally|choices|voted)",
        ),
        Stays("and on the hall's list", "screen:1/votes", r"\b969\b"),
        Stays(
            "a new version is offered",
            "/office(/sessions/1)?/publishing",
            "ng công khai|chưa công khai|MARK",
        ),
        Stays("also on Today", "/office$", r"công khai phiên bản mới|^\d+ việc"),
        Stays("the record keeps the vote and its annulment", "/office/sessions/1/(minutes|replay)"),
        Stays(
            "papers cite the journal's last event",
            "/office/sessions/1/",
            "Mã đối chiếu|diễn biến mới",
        ),
    )

    def do(self):
        self.vote = self.create(PrepareVote(title=self.words))
        with self.sitting() as sitting:
            sitting.vote(self.vote)

    def take_back(self):
        self.command(AnnulVote(vote=self.vote, reason=self.words))


class AnnulledRepeal(Case):
    takes_back = ("/office/outgoing/{id}/annul",)
    stays = (
        Stays("the register keeps the number, which is not used again", "/office/outgoing"),
        Stays("and counts it", "/office/incoming", "^(Văn bản đi|Chờ ký, cấp số) "),
        Stays("the library has it as void", "/office/library$", "/library/6>"),
        Stays("the adopted text must be submitted again", "/office/sessions/1/resolutions"),
        Stays(
            "so it is to do",
            "/office(/prepare|/sessions/1)?$",
            r"cần trình lại|^\d+ việc|đã trình ký",
        ),
        Stays(
            "the chair has signed it, and is not asked",
            "/(office|my)(/notices)?$",
            "chờ ký|thông báo chưa đọc",
            CHAIR,
        ),
        Stays(
            "nor reminded", "mail:hg001", "chờ ký|thông báo chưa đọc|<link>|quyết toán ngân sách"
        ),
    )
    page, paper = "/office/sessions/1/resolutions/items/i39", "/office/outgoing/36"

    def prepare(self):
        self.send(CLERK, self.page, kind="annuls", notation="21/2023/NQ-HĐND")

    def do(self):
        self.send(CLERK, self.page, "/do/number")
        self.send(CLERK, self.page, "upload", files={"file": sample_file(self)})

    def follow(self):
        publish(self, "resolutions", "120-nq-hdnd-2027")

    def take_back(self):
        self.send(CLERK, f"{self.paper}/annul", "/annul")


class WithdrawnEdition(Case):
    takes_back = ("/office/publishing/editions/{kind}/{key}/withdraw",)
    stays = (Stays("the office has it as withdrawn", "/office/publishing", WITHDRAWN),)

    def prepare(self):
        act = {"notation": "77/2024/NQ-HĐND", "day": self.day(-900), "title": self.words}
        self.send(CLERK, "/office/resolution-life/new", **act)

    def do(self):
        publish(self, "resolutions", "77-2024-nq-hdnd")

    def take_back(self):
        self.send(CLERK, f"{EDITIONS}/resolutions/77-2024-nq-hdnd", "/withdraw")


class WithdrawnArticle(Case):
    takes_back = ("/office/news/{id}/withdraw",)
    stays = (
        Stays("the office has it as withdrawn", "/office/news", f"{WITHDRAWN}|MARK.*Bản nháp"),
    )

    def prepare(self):
        written = dict.fromkeys(("title", "summary", "body"), self.words)
        self.page = self.send(CLERK, "/office/news/new", **written).path.partition("?")[0]

    def do(self):
        self.send(CLERK, self.page, "/approve")

    def take_back(self):
        self.send(CLERK, self.page, "/withdraw")
