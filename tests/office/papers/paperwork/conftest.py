"""A made-up module with one paper, whose draft a test can change."""

from types import SimpleNamespace

import pytest
from msgspec.structs import replace

from office.kit.registry import implementations_of
from office.papers.paperwork import drafts
from office.papers.paperwork.drafts import DRAFT_LOADERS, PaperDraft
from office.papers.paperwork.slice import SLICE
from tests.hub.auth.hall import CLERK
from tests.office.hooking import implement


@pytest.fixture
def record(monkeypatch):
    record = SimpleNamespace(
        draft=PaperDraft(
            type="notice",
            title="Kết quả lấy ý kiến",
            facts="Có 3 phiếu tán thành.",
            text="Đề nghị <b>thực hiện.",
            parent=("Việc mẫu", "/office"),
            may_edit=True,
        )
    )

    def load(request, key):
        may_edit = request.session.person == CLERK
        return replace(record.draft, may_edit=may_edit) if key == "1" else None

    own = implementations_of(DRAFT_LOADERS, [SLICE])
    implement(monkeypatch, drafts.__name__, DRAFT_LOADERS, {"sample": load}, *own)
    return record
