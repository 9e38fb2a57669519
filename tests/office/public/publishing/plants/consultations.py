"""What the leak test plants and allows for `office.public.consultations` and its public pages."""

from hub.auth.service import DAY
from hub.clock import machine_time
from office.public.consultations import comments, operations, queries
from office.sessions.documents.operations import address
from tests.office.public.consultations.consulting import Consulting

MARKED = {
    "consultation_text": "title drafter about",
    "consultation_comment": "part state author text",
    "consultation_answer": "verdict text",
    "document": "item",
    "document_version": "state",
    "rendition": "state",
}
NOT_CRAWLED = {}


def plant(council):
    papers, now = council.papers, machine_time()
    past = Consulting(papers, now - 30 * DAY, issued=False)
    past.approved("Một triệu là ít.", answer="Nâng lên hai triệu.", name="Lê zzgiauten")
    past.summarise(now)
    current = Consulting(papers, now, issued=False)
    current.sent("Báo cáo zzchuaduyet", name="Lê zzgiauten", email="zzthu@example.org")
    rejected, _ = current.sent("Báo cáo zzkhongdang")
    hidden = [
        Consulting(papers, now, text=["Điều 1. Báo cáo zzduthao."], title="Báo cáo zzduthao")
        for _ in range(3)
    ]
    papers.withdraw(hidden[0].version)
    with current.change() as tx:
        comments.reject(tx, current.row(rejected), "Báo cáo zzlydo")
        address(tx, papers.documents[hidden[1].version], ["A5"])
        operations.withdraw(tx, queries.get(tx.connection, hidden[2].id))
    ends = ("", "/1", "/1/comment", "/summary.pdf", "/summary.docx")
    return [it.path + end for it in (past, current, *hidden) for end in ends]
