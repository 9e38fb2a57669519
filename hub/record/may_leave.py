"""Lists the texts of a journal and of an export that may leave the office.

Public exports, the open minutes, editions and the ordinary archive are all made from what
`only_listed` leaves. A text that is not listed stays in, and so does an event of an unlisted kind.
Numbers, flags and fixed choices hold nobody's words, so they are not listed.

Each entry names a struct and its fields that hold text. A field after "-" was decided to stay in.
Only four reasons leave, which the minutes must state: why a vote was annulled or repeated, and why
an item was dropped or reopened.
"""

from enum import Enum
from typing import Any

from msgspec import Struct
from msgspec.structs import astuple, replace

from hub.meeting.base import Event

# Decided to stay in whole. Minutes state the notes and candidates that stand, from the last state.
EVENTS_THAT_STAY = """
    MessageSent CallMade CallAnswered NoticeRetired NoteWritten NoteRemoved
    CallerChanged CallerLeft GuestChanged GuestLinkRenewed CredentialEnrolled
    CandidateNominated CandidateWithdrawn AgendaChangeProposed AgendaChangeWithdrawn
""".split()  # noqa: SIM905 - it reads as the tables below do

EVENTS = {
    # The session and its sittings
    "SessionPlanned": "plan",
    "SessionCorrected": "details -reason",
    "SessionClosed": "",
    "SessionDeleted": "person",
    "SittingAdded": "title starts ends -reason",
    "SittingCorrected": "sitting details -reason",
    "SittingOpened": "sitting",
    "SittingSuspended": "sitting -reason",
    "ResumptionChanged": "sitting",
    "SittingResumed": "sitting",
    "SittingClosed": "sitting",
    "PrivacyDecided": "sitting -reason",
    "SettingsChanged": "changes citations -reason",
    "RulesChanged": "rules -reason",
    "SimulationSwitched": "",
    "NoticeShown": "notice person",
    "WentOnWithOneCopy": "by -reason",
    "TwoCopiesKept": "",
    "ClocksCompared": "",
    "EventsLost": "loss",
    "LossAccepted": "",
    # People and rooms
    "PersonAdded": "person -reason",
    "PersonChanged": "person -reason",
    "CheckedIn": "sitting person how room",
    "AttendanceRecorded": "sitting people how room -reason",
    "AttendanceCleared": "sitting people",
    "Admitted": "sitting people places",
    "SentOut": "sitting people places -reason",
    "PresidingHandedOver": "to room -reason",
    "RoomAdded": "room title kind joins presiding secretary groups",
    "SeatsChanged": "seats",
    "GroupSecretaryAppointed": "to room",
    "DelegatesSharedOut": "shares",
    "GroupRoomRenamed": "title room",
    "GroupRoomGivenUp": "room",
    "SummarySent": "item points speakers room",
    # The agenda
    "ItemStarted": "item room",
    "ItemFinished": "item room",
    "ItemReopened": "item reason",
    "ItemDropped": "item reason",
    "ItemMoved": "item parent before sitting -reason",
    "ItemChanged": "item title presenter resolution -reason",
    "ItemInserted": "item before",
    "AgendaAdopted": "vote proposal voted unvoted",
    # The floor and the hall's display
    "SpeechRequested": "room person item question",
    "RequestWithdrawn": "room request",
    "RequestMoved": "room request before",
    "RequestRejected": "room request -reason",
    "RequestSkipped": "room request",
    "RequestRequeued": "room request",
    "RegistrationOpened": "room",
    "RegistrationClosed": "room",
    "DebateOpened": "room",
    "DebateClosed": "room",
    "FloorGiven": "room person item request question",
    "SpeechEnded": "room speech person",
    "SpeechExtended": "room speech",
    "SpeechPostponed": "room speech person",
    "SpeakerLeft": "room speech person",
    "ClockPaused": "room speech",
    "ClockResumed": "room speech",
    "ClockAutoPaused": "room speech",
    "ClockAutoResumed": "room speech",
    "OpinionWritten": "room person text item request",
    "MicrophoneModeSet": "room",
    "MicrophoneOpened": "room person",
    "MicrophoneAsked": "room person",
    "MicrophoneClosed": "room person",
    "MicrophoneCut": "room person",
    "AllCut": "room",
    "Undone": "room act people cut questions",
    "SceneShown": "scene room",
    "PresentationStarted": "person room",
    "PageShown": "room",
    "WallBlanked": "room",
    "PresentationStopped": "room",
    # Questioning
    "OfficeHolderListed": "holder",
    "OfficeHolderUnlisted": "person",
    "GroupProposed": "group",
    "GroupChanged": "group",
    "GroupsAdopted": "groups vote decision",
    "QuestionHandedIn": "person to topic text entered_by day",
    "QuestionRegistered": "room person group to item topic text form request",
    "QuestionWithdrawn": "question",
    "QuestionSorted": "question group",
    "QuestionDelivered": "question day due",
    "RespondentCalled": "room group person",
    "RoundCalled": "room item questions",
    "RoundChanged": "room round questions",
    "RoundFinished": "room round",
    "AnswerDeferred": "question questioned due",
    "AnswerReceived": "question day document",
    "PromiseCaptured": "room answer question person item body text due",
    "PromiseReworded": "promise body text due -reason",
    "PromiseShown": "promise",
    "PromiseWithdrawn": "promise -reason",
    # Votes
    "SeriesPrepared": "title parts item room",
    "SeriesDropped": "series -reason",
    "DraftTakenOut": "series part person",
    "DraftPutBack": "series part person",
    "AmendmentProposed": "item text place person body",
    "AmendmentMoved": "amendment before",
    "AmendmentWithdrawn": "amendment -reason",
    "VotePrepared": "title item rule room repeats sheet limits election about",
    "ReadyTold": "vote person",
    "VoteOpened": "vote roll committee repeat_reason",
    "VoteTextsRecorded": "vote texts",
    "VotersCutOff": "vote people",
    "RoomsUnreported": "vote places",
    "VoteExtended": "vote",
    "VoteClosed": "vote by",
    "VoteInterrupted": "vote",
    "VoteContinued": "vote",
    "QuorumLost": "vote",
    "QuorumAwaited": "vote",
    "BallotCast": "vote person",
    "SecretBallotGiven": "vote person",
    "VoteCounted": "vote proof",
    "BoxLost": "vote",
    "BoxDiscarded": "vote",
    "CorrectionEntered": "vote person -reason",
    "CorrectionConfirmed": "vote correction",
    "CorrectionDropped": "vote correction",
    "CountEntered": "vote by",
    "CountConfirmed": "vote entry",
    "HandsReported": "vote place",
    "PaperEntered": "vote",
    "ResultDeclared": "vote",
    "VoteAnnulled": "vote reason",
    "AdoptionRevoked": "vote",
    # Elections and verifiable votes
    "CommitteeChosen": "members vote room",
    "SheetsEntered": "vote",
    "SheetsConfirmed": "vote",
    "SheetsCounted": "vote proof",
    "SheetDeclared": "vote outcomes",
    "ElectionPlanned": "title posts item",
    "CandidatesClosed": "election vote",
    "ElectionApproved": "election candidate document date",
    "SealingBegun": "members",
    "KeyPledged": "member exchange pledge",
    "KeyDealt": "member dealing",
    "KeyConfirmed": "member fingerprint",
    "SealingRejected": "member",
    "KeysDischarged": "",
    "KeyWiped": "member",
    "BallotsIssued": "vote voters manifest",
    "BallotSpoiled": "vote",
    "BoxClosed": "vote trackers sums",
    "KeyTurned": "vote member share",
    "BoxObjected": "vote member",
}

PARTS_OF_EVENTS = {
    "Plan": "session sittings items people groups rooms seats settings rules office_holders"
    " issue_groups presiding host",
    "Session": "name council term number kind venue starts ends",
    "Sitting": "id title starts ends",
    "Item": "id title presenter sitting parent resolution -reason",
    "Difference": "kind item title field was now",
    "Person": "id name title group seat room represents constituency -born",
    "Group": "id name",
    "Room": "promises id name kind joins presiding secretary groups members item queue parked moved"
    " microphones scene vote left_behind -speech -interrupted -undoable",
    "Microphones": "open asking cut",
    "Scene": "vote style text summary",
    "Share": "room groups members",
    "SeatPlan": "seats",
    "Seat": "id label section",
    "Settings": "days_off visibility sheet_invalid_scope sheet_percent_base election_tie"
    " election_no_majority election_none_chosen total_counts agenda_change",
    "Citation": "text effective_from",
    "Rule": "id name citation effective_from",
    "Host": "bodies organizer secretary invited questioners",
    "Body": "name members heads rules suspended",
    "BodyRules": "secretary invited",
    "OfficeHolder": "person office body",
    "IssueGroup": "id title respondents item vote decision -reason",
    "Part": "title item",
    "Subject": "of part",
    "Committee": "members vote",
    "VoteText": "item readers",
    "Sheet": "lines parts excluded tie",
    "SheetLine": "name posts person part candidate -born",
    "SheetPart": "id name",
    "Excluded": "name posts -reason",
    "Post": "id name proposer approved_by",
    "Dealing": "commitments proof",
    "KeyShare": "factors proof",
    "Loss": "votes",
    "LostVote": "vote item title voters",
}

# The `reason` of an act or an item is taken from an event, so `EVENTS` has already decided on it.
RECORDS = {
    "Export": "schema mark head session rooms groups people presiding sittings agenda requests"
    " speeches votes issue_groups questions promises elections sealings"
    " -settings -changes -notices -speaking -groups_speaking",
    "HeadRecord": "at digest",
    "SessionRecord": "name council term number kind venue starts ends",
    "RoomRecord": "id name kind joins",
    "GroupRecord": "id name",
    "PersonRecord": "id name title group seat room represents",
    "ActRecord": "at event by reason detail",
    "SittingRecord": "id title starts ends opened_at closed_at private history attendance",
    "StretchRecord": "since until",
    "AttendanceRecord": "person at how room by earlier -reason",
    "ItemRecord": "id title presenter sitting parent resolution reason started_at finished_at"
    " history",
    "RequestRecord": "id person room item asked_at opinion opinion_at -reason",
    "SpeechRecord": "id person room item request started_at ended_at",
    "VoteRecord": "id title room item rule repeats repeated_by prepared_at opened_at closed_at"
    " closed_by declared_at annulled_at reason frozen result voted choices corrections entry sheet"
    " proof halts box replaces replaced_by repeat_reason texts unreached_people",
    "RuleRecord": "id name citation",
    "FrozenRecord": "roll",
    "ResultRecord": "digest",
    "ChoiceRecord": "person",
    "CorrectionRecord": "person entered_by confirmed_by -reason",
    "EntryRecord": "entered_by confirmed_by",
    "HaltRecord": "at continued_at",
    "TextRecord": "item",
    "SheetRecord": "lines parts excluded digest",
    "SheetLineRecord": "name posts person part outcome",
    "SheetPartRecord": "id name",
    "ExcludedRecord": "name posts -reason",
    "BoxRecord": "fingerprint holders without_ballot code trackers opened_by objections",
    "ObjectionRecord": "member",
    "IssueGroupRecord": "id title respondents item vote decision",
    "QuestionRecord": "id person to office body group item topic text handed_in_at handed_in_on"
    " asked answered questioned due received document",
    "PromiseRecord": "id body person text due question item room answer said_at"
    " -wordings -withdrawn",
    "ElectionRecord": "id title item planned_at posts candidates closed_by closed_at rounds"
    " elected",
    "PostRecord": "id name proposer approved_by",
    "CandidateRecord": "id post name person posts nominated_at approval -born -by -withdrawn",
    "ApprovalRecord": "document date",
    "RoundRecord": "vote posts outcomes",
}

_LISTED = {
    name: frozenset(fields.split()) for name, fields in (EVENTS | PARTS_OF_EVENTS | RECORDS).items()
}


def may_leave(event: Event) -> bool:
    """Return whether an event may leave as it is: its kind is listed, and all of its texts."""
    return type(event).__name__ in EVENTS and only_listed(event) == event


def only_listed[T](value: T) -> T:
    """Return a struct, or a collection of them, with every text emptied that is not listed."""
    result: Any = value
    if isinstance(value, Struct):
        listed = _LISTED.get(type(value).__name__, frozenset())
        fields = zip(value.__struct_fields__, astuple(value), strict=True)
        kept = {
            name: only_listed(each) if name in listed else _emptied(each) for name, each in fields
        }
        result = replace(value, **kept)
    elif isinstance(value, dict):
        result = {key: only_listed(each) for key, each in value.items()}
    elif type(value) in (tuple, list, frozenset):
        result = type(result)(map(only_listed, result))
    return result  # type: ignore[no-any-return]


def _emptied(value: object) -> object:
    """Return a value unchanged if it holds no text, and otherwise an empty one."""
    if not _has_text(value):
        return value
    return None if isinstance(value, Struct) else type(value)()


def _has_text(value: object) -> bool:
    if isinstance(value, Struct):
        return _has_text(astuple(value))
    if isinstance(value, dict):
        return any(map(_has_text, value.items()))
    if isinstance(value, tuple | list | set | frozenset):
        return any(map(_has_text, value))
    return isinstance(value, str | bytes) and bool(value) and not isinstance(value, Enum)
