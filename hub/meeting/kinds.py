"""The enumerations of a meeting: kinds, stages and choices."""

from enum import StrEnum


class Mark(StrEnum):
    """Marks a session as a demonstration or a rehearsal, on every screen and printout."""

    DEMONSTRATION = "demonstration"
    REHEARSAL = "rehearsal"


class Convener(StrEnum):
    """Whose meeting it is: the whole council's, or another body's such as a committee's."""

    COUNCIL = "council"
    OTHER = "other"


class Stage(StrEnum):
    """Where a session or a sitting stands."""

    PLANNED = "planned"
    OPEN = "open"
    SUSPENDED = "suspended"
    CLOSED = "closed"


class ItemKind(StrEnum):
    """What sort of business an agenda item is."""

    OPENING = "opening"
    REPORT = "report"
    APPRAISAL_REPORT = "appraisal_report"
    SUBMISSION = "submission"
    DRAFT_RESOLUTION = "draft_resolution"
    GROUP_DISCUSSION = "group_discussion"
    PLENARY_DISCUSSION = "plenary_discussion"
    QUESTIONING = "questioning"
    PERSONNEL = "personnel"
    VOTE = "vote"
    CLOSING = "closing"
    OTHER = "other"


class ItemStage(StrEnum):
    """Where an agenda item stands."""

    PLANNED = "planned"
    UNDER_WAY = "under_way"
    FINISHED = "finished"
    DROPPED = "dropped"


class AttendanceKind(StrEnum):
    """How somebody attends a sitting."""

    PRESENT = "present"
    LATE = "late"
    ONLINE = "online"
    LEFT_EARLY = "left_early"
    ABSENT_EXCUSED = "absent_excused"
    ABSENT_UNEXCUSED = "absent_unexcused"
    BEHALF = "behalf"


class RequestKind(StrEnum):
    """Why somebody asks for the floor."""

    DISCUSSION = "discussion"
    DEBATE = "debate"
    POINT_OF_ORDER = "point_of_order"
    EXPLANATION = "explanation"
    QUESTION = "question"
    ANSWER = "answer"
    FOLLOW_UP = "follow_up"


class RequestStage(StrEnum):
    """Where a request to speak stands."""

    WAITING = "waiting"
    SPEAKING = "speaking"
    SPOKEN = "spoken"
    WITHDRAWN = "withdrawn"
    REJECTED = "rejected"
    SKIPPED = "skipped"
    WRITTEN = "written"


class MicrophoneMode(StrEnum):
    """Who may open a microphone."""

    CHAIR_APPROVED = "chair_approved"
    AUTOMATIC = "automatic"
    OPEN = "open"


class SceneKind(StrEnum):
    """What a hall display can show."""

    WELCOME = "welcome"
    ITEM = "item"
    SPEAKER = "speaker"
    QUESTIONING = "questioning"
    QUEUE = "queue"
    VOTE = "vote"
    RESULT = "result"
    ATTENDANCE = "attendance"
    NOTICE = "notice"
    SUMMARY = "summary"
    BREAK = "break"
    BLANK = "blank"
    GALLERY = "gallery"
    SEALING = "sealing"
    TRACKERS = "trackers"


class Form(StrEnum):
    """How a vote is taken."""

    NAMED = "named"
    SECRET = "secret"
    HANDS = "hands"
    PAPER = "paper"  # a secret vote on paper, of which only the totals are entered


class Choice(StrEnum):
    """The three choices of the law."""

    FOR = "for"
    AGAINST = "against"
    ABSTAIN = "abstain"


class VoteStage(StrEnum):
    """Where a vote stands; COUNTING is a closed secret vote whose box has not been counted yet."""

    PREPARED = "prepared"
    OPEN = "open"
    COUNTING = "counting"
    CLOSED = "closed"
    DECLARED = "declared"
    ANNULLED = "annulled"


class ResultStatus(StrEnum):
    """Whether a result counts. Only a vote on several drafts or persons can be partly replaced."""

    STANDS = "stands"
    PARTLY_REPLACED = "partly_replaced"
    REPLACED = "replaced"
    ANNULLED = "annulled"


class Unreached(StrEnum):
    """Why a delegate who was present has no vote in the count, although they did not decline.

    `cut_off`: their device had no connection when the vote ended. `maybe_cut_off`: at most so
    many were cut off; the ballot is secret, or the hub did not know. `unreported`: their remote
    room never reported its hands.
    """

    CUT_OFF = "cut_off"
    MAYBE_CUT_OFF = "maybe_cut_off"
    UNREPORTED = "unreported"


class Visibility(StrEnum):
    """When the hall and the tablets may see counts by choice of a named vote."""

    LIVE = "live"
    AFTER_CLOSE = "after_close"
    WHEN_DECLARED = "when_declared"


class Base(StrEnum):
    """What a threshold is a share of: all delegates, those present, or those still in office.

    The consequences of a confidence ballot are counted on the ballots `returned`.
    """

    TOTAL = "total"
    PRESENT = "present"
    REMAINING = "remaining"
    RETURNED = "returned"


class SubjectKind(StrEnum):
    """What a vote is about."""

    DRAFT = "draft"  # the item's own draft or question, as a whole
    CONFIRMATION = "confirmation"  # the resolution on the election that `of` names
    RELIEF = "relief"  # from office; `part` names the person and the post
    MOTION = "motion"  # any other decision; only its repeat replaces it
    PROCEDURE = "procedure"  # how to go on, not the draft itself
    ISSUE = "issue"
    WHOLE = "whole"
    CONSENT = "consent"
    AMENDMENT = "amendment"
    AGENDA = "agenda"  # the programme as it stands, or a proposed change of it


class VoteKind(StrEnum):
    """What a vote decides. Open data and stored editions hold these values."""

    RESOLUTION = "resolution"
    DRAFTS = "drafts"  # several at once
    AMENDMENT = "amendment"
    ISSUE = "issue"  # one point of a draft
    PROCEDURE = "procedure"
    AGENDA = "agenda"
    AGENDA_CHANGE = "agenda_change"
    CANDIDATES = "candidates"
    ELECTION = "election"
    CONFIRMATION = "confirmation"  # the resolution that confirms an election
    CONFIDENCE_RATING = "confidence_rating"
    CONFIDENCE_VOTE = "confidence_vote"
    RELIEF = "relief"
    OTHER = "other"


class SeriesKind(StrEnum):
    """Votes that belong together: issue by issue then the whole, or several drafts at once."""

    ISSUES = "issues"
    CONSENT = "consent"


class Outcome(StrEnum):
    """What has become of something that is to be voted on."""

    WAITING = "waiting"
    UNDER_WAY = "under_way"
    ADOPTED = "adopted"
    REJECTED = "rejected"
    WITHDRAWN = "withdrawn"


class StepKind(StrEnum):
    """The kind of action suggested to the chair."""

    ADOPT_AGENDA = "adopt_agenda"
    NEXT_ITEM = "next_item"
    DISCUSS = "discuss"
    EXPLAIN = "explain"
    AMENDMENT = "amendment"
    ISSUE = "issue"
    CONSENT = "consent"
    VOTE = "vote"
    COUNTING_BOARD = "counting_board"
    SECRET_VOTE = "secret_vote"
    CLOSE_LIST = "close_list"
    ELECTION_BALLOT = "election_ballot"
    CONFIRM_ELECTION = "confirm_election"
    END_DISCUSSION = "end_discussion"
    SUMMARY = "summary"
    PLAN_ELECTION = "plan_election"
    NOMINATE = "nominate"
    NAME_PERSONS = "name_persons"
    RELIEF = "relief"
    REPEAT = "repeat"
    PUT_AWAY = "put_away"
    CHANGE_AGENDA = "change_agenda"
    TO_GROUPS = "to_groups"
    END_GROUPS = "end_groups"
    HEAR_GUESTS = "hear_guests"
    HEAR_MEMBERS = "hear_members"
    CONCLUDE = "conclude"
    DECIDE_ISSUES = "decide_issues"
    HAND_OVER = "hand_over"
