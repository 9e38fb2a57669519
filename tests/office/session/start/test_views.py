"""The overview says that everything is prepared only if its whole list is done."""

from types import SimpleNamespace

import pytest
from sqlalchemy.exc import SQLAlchemyError

from office.convening.slice import SLICE as CONVENING
from office.session.start import checklist
from tests.office.draft_board.council import Council


def unreadable(*_):
    raise SQLAlchemyError


@pytest.mark.slow
def test_everything_is_prepared_only_if_no_line_is_open_or_missing(backoffice, monkeypatch):
    def is_prepared(*slices):
        monkeypatch.setattr(checklist, "active_slices", lambda: slices)
        return "Công tác chuẩn bị đã hoàn tất" in council.said("/office/sessions/1")

    council = Council(backoffice)
    council.plan_session("Kỳ họp thứ 31", "2026-12-08")
    monkeypatch.setattr(checklist, "steps_of", lambda *_: ())  # as if the hall were ready
    council.go_to("2026-12-08")  # too late for the notice, so it is no longer proposed
    said = is_prepared(), is_prepared(CONVENING), is_prepared(SimpleNamespace(checklist=unreadable))
    assert said == (True, False, False)
