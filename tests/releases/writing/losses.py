"""Writes a session whose database goes back in time, as when an older file is put in its place."""

import shutil

from hub.meeting.kinds import Form
from hub.meeting.votes.losses import AcceptLoss
from tests.hub.lost_votes_helpers import EARLY, LATE, Sitting
from tests.hub.meeting.sentences import CHAIR
from tests.hub.served import a_hub
from tests.hub.verifiable.council import PRESENT


def write_losses(lost, behind):
    """Fill `lost` with three recorded losses. `behind` is that folder before the first repair."""
    lost.mkdir()
    with a_hub(lost) as hub:
        sitting = Sitting(hub, members=())

        # A declared result is put back from the journal's tail.
        sitting.begin().vote_for(EARLY).copy().vote_for(LATE).closed().declared().go_back()
        shutil.copytree(lost, behind)
        _accept(sitting.restart())

        # A secret box may lack ballots, so its vote is annulled.
        sitting.begin(Form.SECRET).vote_for(EARLY).copy().vote_for(LATE).go_back()
        _accept(sitting.restart())

        # Another ballot takes the place of the lost ones, so the vote waits for the chair.
        earlier = sitting.begin().vote_for(EARLY).copy()._standing
        sitting.vote_for(LATE).go_back()
        sitting._standing = earlier
        sitting.vote_for(PRESENT[-1:]).restart()


def _accept(sitting):
    sitting.ask(CHAIR, AcceptLoss(number=sitting.meeting.losses[-1].number))
