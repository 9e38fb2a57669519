"""Papers on their way in and out: dossiers, drafts, the outgoing register and written ballots."""

from tests.twins.case import CLERK, DELEGATE, Case, Stays
from tests.twins.cases.published import PUBLIC_COPY, AnnulledRepeal, follow_draft, publish_changes
from tests.twins.chores import (
    DOCUMENTS,
    file_document,
    issue_document,
    sample_file,
    upload_document,
)

NO_TWINS = {
    **dict.fromkeys(
        (
            "office/sessions/documents/pipeline: erase",
            "office/kit/jobs: erase",
            "office/decisions/library/act_import: erase",
        ),
        "a held file was never shown anywhere: "
        "tests/office/sessions/documents/pipeline/test_holding.py",
    ),
    "office/papers/exchange: withdraw": (
        "another body must recall its paper in the exchange: "
        "tests/office/papers/exchange/test_updates.py"
    ),
}
INTAKE = f"{DOCUMENTS}/intake"
VOID = "Đã thu hồi|Đã hủy kết quả"
MAILED = Stays(
    "those who were asked are told",
    "mail:",
    "MARK|^Kính gửi|^Mở trang sau|^<link>|không được tính|không còn giá trị",
)


def enter_paper(case: Case) -> str:
    """Enter a letter with its file in the outgoing register, and return its page."""
    letter = {"type": "Công văn", "title": case.words, "recipients": "Sở Tài chính"}
    page = case.send(CLERK, "/office/outgoing/new", **letter).path.partition("?")[0]
    case.send(CLERK, page, "upload", files={"file": sample_file(case)})
    return page


def issue_to_meeting(case: Case, session: int) -> str:
    """Send a document under the first item of a body's meeting, and return its dossier."""
    documents, item = f"/office/sessions/{session}/documents", case.meeting(session).agenda[0]
    case.send(CLERK, f"{documents}/intake", "/uploads", files={"file": sample_file(case)})
    file = case.query("SELECT max(id) FROM intake_file")
    facts = {"item": item, "title": case.words, "kind": "report"}
    case.send(CLERK, f"{documents}/intake?file={file}", f"files/{file}  ", **facts)
    version = case.query("SELECT max(id) FROM document_version")
    case.send(CLERK, f"{documents}/issue?versions={version}", "/issue")
    return f"{documents}/items/{item}"


class DeletedDocument(Case):
    takes_back = ("/office/sessions/{session}/documents/versions/{version}/delete",)

    def do(self):
        self.version = file_document(self, "i47")

    def take_back(self):
        self.send(CLERK, f"{DOCUMENTS}/versions/{self.version}/delete", "/delete")


class UnmarkedSecretItem(Case):
    takes_back = ("office/sessions/documents/dossiers: unmark",)

    def prepare(self):
        self.item = issue_to_meeting(self, 5)

    def do(self):
        self.send(CLERK, f"{self.item}/paper", "/paper")

    def take_back(self):
        self.send(CLERK, self.item, "/paper")


class ErasedSecretDossier(Case):
    takes_back = ("office/sessions/documents/dossiers: erase",)

    def do(self):
        self.item = issue_to_meeting(self, 7)

    def take_back(self):
        self.send(CLERK, f"{self.item}/paper", "/paper")
        self.send(CLERK, f"{self.item}/paper", "Xóa")
        self.send(CLERK, self.item, "/paper")
        self.send(CLERK, "/office/sessions/7/documents/intake?view=failed", "act=close")


class ErasedUpload(Case):
    takes_back = (
        "office/sessions/documents/intake: erase",
        "office/sessions/documents/intake: close",
    )
    stays = (Stays("the intake says when a file last came", INTAKE, "mới nhất lúc"),)

    def do(self):
        self.file = upload_document(self)

    def take_back(self):
        erased = self.send(CLERK, f"{INTAKE}?file={self.file}&ask=erase", "act=erase")
        self.send(CLERK, erased.path, "act=close")


class RestoredUpload(Case):
    takes_back = ("office/sessions/documents/intake: restore",)

    def prepare(self):
        self.file = upload_document(self)

    def do(self):
        self.send(CLERK, f"{INTAKE}?file={self.file}", "aside")

    def take_back(self):
        self.send(CLERK, f"{INTAKE}?view=aside", f"files/{self.file} act=restore")


class RemovedBar(Case):
    takes_back = ("office/sessions/documents/redaction: remove",)

    def prepare(self):
        self.page = PUBLIC_COPY.format(version=issue_document(self, "i44"))
        publish_changes(self)

    def do(self):
        self.send(CLERK, self.page, phrase=self.mark)

    def take_back(self):
        self.send(CLERK, self.page, "remove=")


class RemovedDraftResolution(Case):
    takes_back = ("/office/drafts/{id}/remove",)

    def do(self):
        self.page = self.send(CLERK, "/office/drafts/new", title=self.words)

    def take_back(self):
        self.send(CLERK, f"{self.page.path}/remove", "/remove")


class RestoredDraftResolution(Case):
    takes_back = ("/office/drafts/{id}/restore",)

    def prepare(self):
        self.page = follow_draft(self, "i47")
        self.open(DELEGATE, "/my/briefs/1/pdf")  # which has the briefs made

    def do(self):
        self.send(CLERK, f"{self.page}/withdraw", "/withdraw")

    def take_back(self):
        self.send(CLERK, f"{self.page}/restore", "/restore")


class UnlinkedPromiseInBrief(Case):
    takes_back = ("office/home/item_briefs: unlink",)
    page = f"{DOCUMENTS}/briefs?item=i42"

    def do(self):
        self.send(CLERK, self.page, "Gắn lời hứa")

    def take_back(self):
        self.send(CLERK, self.page, r"link=\d{5}")


class WithdrawnOutgoingPaper(Case):
    takes_back = ("/office/outgoing/{id}/withdraw",)
    stays = (Stays("the register keeps it, marked", r"/office/outgoing/2\d{4}", "STATUS"),)

    def do(self):
        self.page = enter_paper(self)

    def take_back(self):
        self.send(CLERK, f"{self.page}/withdraw", "/withdraw")


class AnnulledResolutionWithTask(AnnulledRepeal):
    takes_back = ("office: withdraw",)
    stays = (
        *AnnulledRepeal.stays,
        Stays("the task is kept as withdrawn", r"/office/tasks/2\d{4}", "STATUS"),
        Stays("a void resolution gives no task", "/office/tasks/new", "STATUS400"),
    )

    def do(self):
        super().do()
        self.send(CLERK, "/office/tasks/new?subject=resolution:1:i39:2", "Giao")
        self.open(CLERK, f"/office/tasks/{self.query('SELECT max(id) FROM task')}")

    def take_back(self):
        self.send(CLERK, f"{self.paper}/annul", "/annul", dependents="withdraw")


class RecalledFromExchange(Case):
    takes_back = ("/office/exchange/out/{id}/recall",)
    stays = (
        Stays("it has left, and its recall is tracked", "/office/(exchange|outgoing/10001)"),
        Stays("the register says so", "/office/outgoing$", "MARK"),
        Stays("and it is not to be sent again", "/office$", "văn bản đã ban hành"),
    )

    def prepare(self):
        self.page = enter_paper(self)
        self.send(CLERK, self.page, "/do/number")

    def do(self):
        self.send(CLERK, self.page, "/exchange/out/")

    def take_back(self):
        self.send(CLERK, f"/office/exchange/out/{self.page.rpartition('/')[2]}/recall", "/recall")


class PaperTakenFromSigning(Case):
    takes_back = ("/office/papers/{kind}/{key}/take-back",)
    stays = (
        Stays("its page gives the reason", "/office/papers/survey/1", "MARK"),
        Stays(
            "the signer's notice is marked as read",
            "/(my|office)/notices",
            r"^[\d:]+ Có văn bản chờ ký",
        ),
    )
    page = "/office/papers/survey/1"

    def do(self):
        self.send(CLERK, self.page, "/submit")

    def take_back(self):
        self.send(CLERK, f"{self.page}/take-back", "/take-back")


class WithdrawnConsultation(Case):
    takes_back = ("office/public/consultations: withdraw",)
    stays = (Stays("the office keeps it as withdrawn, with its comments", "/office/consultations"),)

    def prepare(self):
        self.page = self.send(CLERK, "/office/consultations/new", about=self.words).path

    def do(self):
        self.send(CLERK, self.page, "act=publish", confirmed=True)

    def take_back(self):
        self.send(CLERK, self.page, "act=withdraw")


class WithdrawnOpinionForm(Case):
    takes_back = ("office/decisions/opinions: withdraw",)
    stays = (
        Stays("it stays on record, marked", "/office/decisions$", f"MARK.*({VOID})"),
        Stays("its page says that it is withdrawn", r"/(my|office)/opinions/2\d{4}", "STATUS"),
        MAILED,
    )

    def do(self):
        asked = {"question": self.words, "options": "Có\nKhông", "day": self.day(5)}
        self.page = self.send(CLERK, "/office/opinions/new", **asked).path
        self.send(CLERK, self.page, "act=send")
        self.open(DELEGATE, self.page.replace("/office", "/my"))

    def take_back(self):
        self.send(CLERK, self.page, "act=withdraw")


class WrittenBallotCase(Case):
    stays = (
        Stays("it stays on record, marked", "/(my|office)/(decisions|search)", f"MARK.*({VOID})"),
        Stays("and is found", "/office/search", "kết quả cho “MARK"),
        Stays("with its pages", r"/office/(decisions|papers/written_result)/2\d{4}", "STATUS"),
        MAILED,
    )

    def do(self):
        asked = {"question": self.words, "day": self.day(5), "body": "Thường trực"}
        self.page = self.send(CLERK, "/office/decisions/new", **asked).path
        self.send(CLERK, self.page, "/files", files={"file": sample_file(self)})
        self.send(CLERK, self.page, "/send")


class WithdrawnWrittenBallot(WrittenBallotCase):
    takes_back = ("office/decisions/opinions/decisions: withdraw",)

    def take_back(self):
        self.send(CLERK, self.page, "/withdraw")


class AnnulledWrittenBallot(WrittenBallotCase):
    takes_back = ("office/decisions/opinions/decisions: annul",)

    def do(self):
        super().do()
        options = self.open(CLERK, self.page).tree.xpath("//select[@name='person']/option/@value")
        for member in filter(None, options):
            self.send(CLERK, self.page, "/paper", person=member, choice="for")
        self.send(CLERK, self.page, "/declare")

    def take_back(self):
        self.send(CLERK, self.page, "/annul")
