"""Who may ask what: every command and every role, from a table of its own."""

from typing import Any

import pytest
from msgspec.structs import fields

from hub.errors import UserError
from hub.meeting.base import Command, CommandContext
from hub.meeting.people import Role
from hub.meeting.registry import COMMANDS
from hub.meeting.step import check_permission
from tests.hub.meeting.sentences import START, Sitting85

# fmt: off
GRANTED = {
    "presiding": """
        AcceptLoss ShowPromise
        OpenSitting SuspendSitting ResumeSitting CloseSitting CloseSession DecidePrivacy
        HandOverPresiding StartItem FinishItem ReopenItem OpenDebate CloseDebate RejectRequest
        EndGroupDiscussions RecordCall
        GiveFloor GiveFloorTo EndSpeech ExtendSpeech SetMicrophoneMode ApproveMicrophone
        AdoptGroups CallRespondent GiveAnswer CallRound ChangeRound FinishRound
        CutMicrophone CutAll OpenVote
        CastChairBallot ExtendVote CloseVote ContinueVote DeclareResult AnnulVote
        AwaitQuorum""",
    "presiding secretary": "ChangeResumption",
    "presiding secretary group_secretary": """
        OpenRegistration CloseRegistration MoveRequest SkipRequest RequeueRequest
        PauseClock ResumeClock Undo""",
    "presiding secretary clerk group_secretary": "AskFor",
    "presiding group_secretary": "SendSummary",
    "presiding secretary clerk administrator ": "AppointGroupSecretary",
    "presiding secretary clerk administrator hub": "ChangeItem",
    "presiding secretary clerk hub": "InsertItem DropItem UnlistOfficeHolder",
    "presiding secretary clerk": """
        Admit SendOut MoveItem SendMessage PrepareVote RepeatVote
        PrepareSeries DropSeries MoveAmendment
        ProposeAgendaChange WithdrawAgendaChange AttendFromHome
        ListOfficeHolder ProposeGroup ChangeGroup DropGroup EnterQuestion
        SortQuestion RegisterQuestionFor DeferAnswer PrepareRating PrepareConfidenceVote
        ChooseCommittee PlanElection CloseCandidates PrepareElection RecordApproval
        BeginSealing DischargeKeys WriteNote RemoveNote""",
    "presiding secretary clerk delegate": """
        Nominate WithdrawCandidate TakeOut PutBack ProposeAmendment WithdrawAmendment""",
    "presiding secretary clerk presidium":
        "ConfirmCorrection DropCorrection ConfirmCount ConfirmSheets EnterFigures",
    "presiding secretary clerk administrator": "AddSitting ChangeSettings ChangeRules",
    "presiding secretary technician": "ShowScene FollowMeeting",
    "presiding secretary clerk technician administrator": "SwitchSimulation ConfirmHour",
    "presiding presidium secretary clerk": "AnswerGuest RenewGuestLink",
    "presiding presidium secretary clerk delegate behalf invitee":
        "JoinCall ChangeCaller LeaveCall",
    "presiding hub": "EndCall",
    "presidium": "TakePresiding",
    "secretary clerk": """
        RecordAttendance EnterCorrection EnterHands EnterPaper EnterSheets ReceiveAnswer
        DeliverQuestion CapturePromise RewordPromise WithdrawPromise""",
    "secretary clerk room_operator": "CheckInCard",
    "room_operator": "ReportHands AskInRoom WithdrawInRoom",
    "secretary clerk technician": "AnswerCall",
    "secretary clerk administrator": """
        PlanSession AppointPresiding AddRoom AddPerson ChangePerson CorrectSession CorrectSitting
        ShareDelegatesOut RenameGroupRoom GiveUpGroupRoom EndMandate""",
    "secretary clerk technician administrator": "ChangeSeats",
    "delegate": """
        ReadyToVote CastBallot DropSecretBallot DropSheet
        EnrolCredential DropEncryptedBallot SpoilBallot
        PledgeKey DealKey ConfirmKey RejectSealing WipeKey TurnKey ObjectToBox""",
    "delegate invitee": "AskInWriting WithdrawQuestion RegisterQuestion AskAgain",
    "delegate behalf invitee": "AskToSpeak WithdrawRequest SendInWriting TellShown",
    "delegate behalf invitee presiding": "OpenMicrophone CloseMicrophone",
    "delegate behalf invitee presidium": "CheckIn LeaveEarly",
    "delegate behalf invitee presidium room_operator": "CallSecretary CallTechnician",
    "delegate behalf invitee presidium room_operator presiding secretary clerk technician":
        "RetireNotice",
    "presiding technician": "GoOnWithOneCopy",
    "hub": """
        AskToJoin
        CloseVoteByClock CompareClocks MarkInterrupted RecordCopies RecordCount RecordSheets
        ReportBoxLost AutoPauseClock AutoResumeClock ReleaseFloor Present
        DeleteSession SetConvener RecordVoteTexts ReplanMeeting RecordExcuses ExpireCheckIns
        RecordSuspensions RecordLoss""",
    "presiding secretary clerk group_secretary delegate behalf invitee": "ShowPage BlankWall",
    "presiding secretary clerk group_secretary delegate behalf invitee hub": "StopPresenting",
    "delegate behalf invitee presidium secretary": "YieldFloor",
    "delegate behalf invitee presidium secretary presiding": "PostponeSpeech",
}
# fmt: on
MAY = {name: set(roles.split()) for roles, names in GRANTED.items() for name in names.split()}


def bare(kind: type[Command]) -> Command:
    """Return a command of which nothing is said but its room."""
    nothing: dict[str, Any] = {field.name: None for field in fields(kind) if field.required}
    return kind(**nothing)


def test_every_command_stands_once_in_the_table() -> None:
    named = [name for names in GRANTED.values() for name in names.split()]
    assert sorted(named) == sorted(kind.__name__ for kind in COMMANDS)


@pytest.mark.parametrize("kind", COMMANDS, ids=lambda kind: kind.__name__)
def test_a_command_is_for_the_roles_of_the_table_and_for_no_other(kind: type[Command]) -> None:
    meeting = Sitting85().meeting
    for role in Role:
        asked = CommandContext("somebody", START, standing=frozenset({role}))
        if role in MAY[kind.__name__]:
            check_permission(meeting, asked, bare(kind))
        else:
            with pytest.raises(UserError, match="not_allowed"):
                check_permission(meeting, asked, bare(kind))


@pytest.mark.parametrize("kind", COMMANDS, ids=lambda kind: kind.__name__)
def test_who_has_no_role_may_ask_nothing(kind: type[Command]) -> None:
    with pytest.raises(UserError, match="not_allowed"):
        check_permission(Sitting85().meeting, CommandContext("somebody", START), bare(kind))
