"""The overview says that everything is prepared only if its whole list is done."""

import pytest
from sqlalchemy.exc import SQLAlchemyError

from office.kit.registry import implementations_of
from office.kit.slice import Slice
from office.planning.convening.slice import SLICE as CONVENING
from office.sessions.session.start import checklist
from office.sessions.session.start.hooks import CHECKLIST
from tests.office.hooking import implement
from tests.office.oversight.draft_board.council import Council


def unreadable(*_):
    raise SQLAlchemyError


@pytest.mark.slow
def test_everything_is_prepared_only_if_no_line_is_open_or_missing(backoffice, monkeypatch):
    def is_prepared(*slices):
        hooks = implementations_of(CHECKLIST, slices)
        implement(monkeypatch, checklist.__name__, CHECKLIST, *hooks)
        return "Công tác chuẩn bị đã hoàn tất" in council.said("/office/sessions/1")

    council = Council(backoffice)
    council.plan_session("Kỳ họp thứ 31", "2026-12-08")
    monkeypatch.setattr(checklist, "steps_of", lambda *_: ())  # as if the hall were ready
    council.go_to("2026-12-08")  # too late for the notice, so it is no longer proposed
    said = (
        is_prepared(),
        is_prepared(CONVENING),
        is_prepared(Slice(hooks=[CHECKLIST.implement(unreadable)])),
    )
    assert said == (True, False, False)
