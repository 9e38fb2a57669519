"""Whose turn it is, and what an item lacks."""

import pytest

from hub.meeting.kinds import ItemKind
from hub.meeting.people import Role
from office.sessions.documents.dossiers.rules import (
    Act,
    VersionStatus,
    compute_status,
    is_for_voters,
    missing_document,
    next_act,
)
from office.sessions.documents.rules import Kind

CLERK, SECRETARY, CHAIR = (frozenset({it}) for it in (Role.CLERK, Role.SECRETARY, Role.PRESIDING))


def test_what_holds_a_version_up_is_said_instead_of_its_state() -> None:
    assert compute_status("issued", "working", returned=True) is VersionStatus.ISSUED
    assert compute_status("approved", "failed", returned=False) is VersionStatus.FAILED
    assert compute_status("draft", "ready", returned=True) is VersionStatus.RETURNED
    assert compute_status("submitted", "ready", returned=True) is VersionStatus.SUBMITTED


def test_each_is_offered_their_own_next_step() -> None:
    waiting = {1: VersionStatus.DRAFT, 2: VersionStatus.SUBMITTED, 3: VersionStatus.RETURNED}
    assert next_act(CLERK, waiting) == (Act.SUBMIT, [1])
    assert next_act(SECRETARY, waiting) == next_act(CHAIR, waiting) == (Act.APPROVE, [2])
    assert next_act(SECRETARY, {1: VersionStatus.DRAFT}) == (Act.ISSUE, [1])
    assert next_act(CLERK, waiting | {4: VersionStatus.APPROVED}) == (Act.ISSUE, [4])
    assert next_act(CHAIR, {4: VersionStatus.APPROVED}) is None


def test_a_resolution_needs_its_draft_and_a_report_any_paper() -> None:
    assert missing_document(ItemKind.VOTE, [Kind.ANNEX], resolves=True) is Kind.DRAFT_RESOLUTION
    assert missing_document(ItemKind.VOTE, [Kind.DRAFT_RESOLUTION], resolves=True) is None
    assert missing_document(ItemKind.REPORT, [], resolves=False) is Kind.REPORT
    assert missing_document(ItemKind.REPORT, [Kind.OTHER], resolves=False) is None
    assert missing_document(ItemKind.OPENING, [], resolves=False) is None


@pytest.mark.parametrize(
    ("kind", "item", "voted_on", "needed"),
    [
        (Kind.DRAFT_RESOLUTION, None, False, True),
        (Kind.PROGRAMME, None, False, True),
        (Kind.ANNEX, ItemKind.VOTE, True, True),
        (Kind.VERIFICATION, ItemKind.VOTE, True, True),
        (Kind.REPORT, ItemKind.REPORT, False, True),
        (Kind.REPORT, None, False, False),
        (Kind.OTHER, ItemKind.VOTE, True, False),
    ],
)
def test_which_documents_every_delegate_needs(kind, item, voted_on, needed):
    assert is_for_voters(kind, item, voted_on=voted_on) is needed
