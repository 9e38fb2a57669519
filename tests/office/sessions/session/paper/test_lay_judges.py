"""The longest ballot on paper: printed, counted through the form, and its record printed."""

import pytest

from hub.meeting.personnel.election_ballots import PrepareElection
from hub.meeting.personnel.elections import CloseCandidates, Nominate, PlanElection
from hub.meeting.rules.setting_table import ChangeSettings
from hub.meeting.votes.committee import ChooseCommittee
from hub.meeting.votes.vote_results import DeclareResult
from hub.meeting.votes.vote_start import OpenVote
from tests.hub.meeting.personnel.helpers import COURT, NAMES
from tests.hub.meeting.sentences import CHAIR, CLERK
from tests.office.secretariat import read_pdf
from tests.office.sessions.session.paper.sheet_counts_helpers import (
    COUNTS,
    MEMBERS,
    PAPER,
    PAPERS,
    chosen,
    current,
    declare,
)

TITLE = "Bầu Hội thẩm nhân dân"


def election(meeting):
    return next(iter(meeting.elections))


def nominate(name):
    return CLERK, lambda meeting: Nominate(election=election(meeting), post=COURT.id, name=name)


@pytest.mark.long
@pytest.mark.timeout(240)
def test_five_hundred_names_are_printed_counted_and_recorded(office):
    office.opens(
        None,
        (CLERK, ChangeSettings(changes={"sheet_invalid_scope": "line"})),
        *chosen(),
        (CLERK, PlanElection(title=TITLE, posts=(COURT,))),
        *map(nominate, NAMES[:500]),
        (CLERK, lambda meeting: CloseCandidates(election=election(meeting), vote=current(meeting))),
        (CLERK, lambda meeting: ChooseCommittee(members=MEMBERS, vote=current(meeting))),
        (
            CLERK,
            lambda meeting: PrepareElection(
                title=TITLE, election=election(meeting), parts=(COURT.id,)
            ),
        ),
        (CHAIR, lambda meeting: OpenVote(vote=current(meeting))),
    )
    vote = current(office.meeting())
    clerk, secretary = office.visitor("C1"), office.visitor("S1")
    ballots = clerk.browser.get(f"{PAPER}/ballots/pdf?vote={vote}&copies=80")
    assert read_pdf(ballots.content).count(NAMES[499]) == 1

    path = f"{COUNTS}/{vote}/sheets"
    line = {"chosen": "70", "not_chosen": "4", "line_invalid": "1"}
    figures = {f"{name}-{row}": count for row in range(500) for name, count in line.items()}
    for visitor in (clerk, secretary):
        visitor.open(path)
        assert visitor.fill_in(path, **PAPERS, **figures).status_code == 303
    secretary.open(path)
    assert secretary.fill_in(f"{path}/confirm").status_code == 303
    declare(office, DeclareResult(vote=vote))
    assert office.meeting().votes[vote].sheet_result.outcomes == ("elected",) * 500
    assert NAMES[499] in read_pdf(clerk.browser.get(f"{PAPER}/minutes/pdf?vote={vote}").content)
