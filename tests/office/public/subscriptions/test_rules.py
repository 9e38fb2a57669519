"""How often one mailbox may be asked to confirm."""

import pytest

from hub.auth.service import MINUTE
from office.public.subscriptions.rules import mailbox_of, may_invite


def test_spellings_of_one_mailbox_count_together():
    assert mailbox_of("le.an+hdnd@googlemail.com") == "lean@gmail.com"
    assert mailbox_of("lean@example.test") == "lean@example.test"


@pytest.mark.parametrize(
    ("unanswered", "minutes", "allowed"),
    [(0, 0, True), (1, 59, False), (1, 60, True), (2, -60, True), (3, 600, False)],
)
def test_invitations_are_an_hour_apart_and_stop_after_three(unanswered, minutes, allowed):
    assert may_invite(unanswered, 0, minutes * MINUTE) == allowed
