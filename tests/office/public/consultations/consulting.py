"""Consultations and comments for tests, made without the pages."""

import io
import secrets
from datetime import timedelta

from hub.auth.audit import ActingUser
from hub.auth.keys import load_key
from hub.clock import localtime
from office.decisions.record.resolutions.sources import version_of
from office.kit.changes import change
from office.kit.files.content import save_file
from office.public.consultations import comments, drafts, operations, queries, summary
from office.public.consultations.rules import Verdict
from office.public.consultations.tables import comments as comment_table
from office.public.consultations.track import TRACK
from office.public.submissions import store
from office.public.submissions.codes import code_of
from office.sessions.documents.rules import Kind
from office.text.official.files import MAKERS
from tests.office.sessions.documents.papers import Papers

TITLE = "Quy định mức hỗ trợ khôi phục sản xuất nông nghiệp sau bão, lũ"
DRAFT = (
    "Căn cứ Luật Ngân sách nhà nước;\nQUYẾT NGHỊ:\n"
    "Điều 1. Hỗ trợ mỗi héc-ta lúa bị thiệt hại một triệu đồng.\n"
    "Điều 2. Thu phí thẩm định hồ sơ <b>năm mươi nghìn.\n"
    "Điều 3. Giao Ủy ban nhân dân tỉnh tổ chức thực hiện.",
)


class Consulting:
    """One published consultation of ten days, which begins at `now`."""

    def __init__(self, papers: Papers, now: int, unit=None, text=DRAFT, **facts) -> None:
        load_key(papers.settings.keys_dir)
        self.papers, self.now = papers, now
        facts = {"item": "nq", "kind": Kind.DRAFT_RESOLUTION, "title": TITLE} | facts
        self.version = papers.add(text, **facts)
        with papers.office.connect() as connection:
            row = version_of(connection, self.version)
        pieces = drafts.read_text(papers.office, papers.settings, row)
        self.closes = localtime(now).date() + timedelta(days=10)
        details = operations.Details(
            title=drafts.title_of(row), drafter="Sở Y tế", unit=unit, closes=self.closes
        )
        with self.change() as tx:
            self.id = operations.create(tx, self.version, details, pieces)
            operations.publish(tx, queries.get(tx.connection, self.id))
        self.path, self.office_path = f"/drafts/{self.id}", f"/office/consultations/{self.id}"

    def change(self):
        return change(self.papers.office, ActingUser("C1", ""), self.now)

    def sent(self, text: str, part: str = "1", **sender: str) -> tuple[int, str]:
        """Return the id of a citizen's comment, and their code."""
        settings, content = self.papers.settings, store.Content(text=text, **sender)
        new = store.NewSubmission(
            track=TRACK.name, key=secrets.token_hex(16), content=content, language="vi", at=self.now
        )
        with self.change() as tx:
            submission = store.add(tx.connection, store.key_of(settings), new)
            comments.receive(tx, submission, self.id, part)
            id = queries.comments_on(tx.connection, self.id)[-1].id
        return id, code_of(settings, submission)

    def approved(self, text: str, part: str = "1", answer: str = "", **sender) -> tuple[int, str]:
        id, code = self.sent(text, part, **sender)
        with self.change() as tx:
            comments.approve(tx, self.papers.settings, self.row(id), part, comments.Wording(text))
            if answer:
                comments.answer(tx, self.id, [id], Verdict.ACCEPTED, answer)
        return id, code

    def row(self, id: int):
        with self.papers.office.connect() as connection:
            return queries.comments_on(connection, self.id, comment_table.c.id == id)[0]

    def summarise(self, now: int) -> None:
        self.now, office, settings = now, self.papers.office, self.papers.settings
        with office.connect() as connection:
            written = summary.summarise(connection, settings, queries.get(connection, self.id))
        paper = written.paper("HĐND tỉnh Nghệ An", "", now)
        files = {
            kind: save_file(office, settings, io.BytesIO(make(paper)), now)
            for kind, make in MAKERS.items()
        }
        with self.change() as tx:
            summary.publish(tx, written, **files)
