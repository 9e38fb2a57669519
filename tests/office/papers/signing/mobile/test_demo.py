"""The demonstration's simulated phone."""

import pytest

from hub.errors import UserError
from hub.settings import Settings
from nghitruong.demo import phone
from office.papers.signing.child_tasks import Occasion
from office.papers.signing.mobile.child_tasks import choose_credential
from office.papers.signing.mobile.connections import open_service
from office.papers.signing.stamps import Holder


@pytest.mark.slow
def test_it_confirms_by_itself_and_signs_no_real_paper(monkeypatch):
    monkeypatch.setattr(phone, "CONFIRM_SECONDS", 0)
    with phone.with_phone(Settings()) as settings:
        service = open_service("smartca", settings, "123")
        listed = service.credentials()
        request = service.send("1", listed[0].id, {"paper": bytes(32)})
        assert len(service.poll(request, ["paper"])["paper"]) == 256
    assert choose_credential(listed, Occasion(Holder("A", trial=True), 0, settings))[1]
    with pytest.raises(UserError, match="test_refused"):
        choose_credential(listed, Occasion(Holder("A"), 0, settings))
