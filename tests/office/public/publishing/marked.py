"""Which texts may leave the office, and to where. Any other, and any new one, may not."""

import json
from enum import Flag, StrEnum, auto
from typing import NamedTuple

from sqlalchemy import Engine, Text, select, true

from db.engine import write
from db.tables import office
from office.kit.database.tables import changed_rows
from office.public.publishing.tables import edition_files, editions
from office.sessions.documents.tables import pages, renditions
from tests.office.public.publishing.plants import PLANTS


class Place(Flag):
    """Where something can leave the office."""

    PORTAL = auto()  # with its feeds and open data
    ARCHIVE = auto()  # the ordinary one
    PAPERS = auto()  # minutes, resolutions, annexes and notices
    GUESTS = auto()
    MAILS = auto()  # to outsiders
    BACKUP = auto()  # readable on the disk


class Scene(StrEnum):
    """When something was written."""

    OPEN = "in the open"
    AHEAD = "ahead of a closed sitting"
    DOORS_FIRST = "doors closed, then item started"
    ITEM_FIRST = "item started, then doors closed"
    AMENDED = "amended in private, adopted in the open"


class Goes(NamedTuple):
    """Fields whose marks must be seen in all these places. No mark may be seen anywhere else."""

    reason: str
    places: Place
    fields: str
    scenes: tuple[Scene, ...] = (Scene.OPEN,)


# Shown as they are, or states and keys that say what is shown.
MARKED = {
    "edition": "kind key state title digest content",
    "portal_look": "name title name_en title_en address phone email works lacks help tested_by "
    "level place modules_off responsible data_protection",
    "edition_annulled_vote": "vote",
    "edition_corrected_promise": "wording",
    "edition_withdrawn_question": "question",
    "document_closed_audience": "person",
    "document_closed_item": "item",
    "document_paper_item": "item",
    "resolution": "item",
    "resolution_text": "title notation",
    "resolution_entered": "title notation kind issuer text_digest",
    "resolution_link": "resolution kind notation state issuer title target part places area "
    "redates",
    "resolution_relation": "kind notation",
    "outgoing_paper": "state notation",
    "ledger_promise": "question body",
    "supervision_paper": "kind notation",
    "ledger_link": "spoken resolution article",
    "supervision": "workspace",
    "task": "workspace code source subject body status source_change",
    "petition": "workspace code source body helping committee state result confirmation",
    "petition_answer": "state",
    "petition_voice": "word",
    "letter": "workspace state",
    "letter_step": "act",
    "roster_term": "name years",
    "roster_mandate": "person name",
    "roster_parting": "earlier later",
    "roster_detail": "field value",
    "post": "person title rank",
    "unit": "kind name",
    "commune": "kind name group_name",
    "village": "name",
    "feedback_case": "code kind title text place village state reason body verdict last_step",
    "feedback_step": "step body",
    "feedback_switch": "hotline text_number",
    "api_key": "purpose digest",
} | {table: columns for module in PLANTS for table, columns in module.MARKED.items()}
# Compared with what was published, so that a correction is marked. They are never shown.
COMPARED = {
    "ledger_promise": "text",
    "voter_meeting": "hour ends venue",
    "reception_day": "starts ends place",
    "calendar_choice": "entry",
    "calendar_line": "starts ends title attendees place",
    "edition_sitting_plan": "starts ends place title",
    "resolution": "submitted_on",
    "resolution_text": "basis",
    "transcript": "speech",
    "transcript_passage": "text",
}
# The hub's strings that nobody types freely: ids, days, choices and proofs. Any other is free text.
HUB_KEYS = """
    room id sitting item vote person people to group groups request question questions speech
    election candidate series amendment proposal promise round presentation notice parent before
    repeats member members presiding secretary joins places respondents sealing proof starts ends
    day due born effective_from style

    AddRoom.kind AnswerDeferred.questioned AnswerGuest.guest AskToJoin.guest AttendanceRecorded.how
    BallotsIssued.manifest BallotsIssued.voters BeginSealing.without Body.heads Body.suspended
    BodyRules.invited BoxClosed.sums BoxClosed.trackers CallAnswered.by CallMade.kind
    CandidateNominated.post CapturePromise.answer ChangeSettings.changes CheckedIn.how
    ConfirmCorrection.correction ConfirmCount.entry ConfirmKey.fingerprint
    CorrectionConfirmed.correction CorrectionDropped.correction CountConfirmed.entry CountEntered.by
    CredentialEnrolled.label DealKey.envelopes Dealing.commitments Difference.field Difference.kind
    DraftPutBack.part DraftTakenOut.part DropCorrection.correction DropEncryptedBallot.ballot
    DropSheet.marks ElectionApproved.date EnrolCredential.key EnrolCredential.label
    HandsReported.place Host.invited Host.organizer Host.questioners InsertItem.item_id
    KeyConfirmed.fingerprint KeyPledged.exchange KeyPledged.pledge KeyShare.factors LostVote.voters
    Microphones.asking Microphones.cut Microphones.open Nominate.post Note.author Note.speaker
    NoteRemoved.note Person.represents Person.seat PledgeKey.exchange PledgeKey.pledge
    PostponeSpeech.call PrepareElection.parts PrepareVote.rule PromiseCaptured.answer PutBack.part
    QuestionHandedIn.entered_by QuestionRegistered.form RecordApproval.date RecordCopies.by
    RecordLoss.boxes RecordSuspensions.left RemoveNote.note Room.kind Room.left_behind Room.moved
    Room.promises
    Room.parked Room.queue RoomAdded.kind Scene.summary Settings.agenda_change Settings.days_off
    Settings.election_no_majority Settings.election_none_chosen Settings.election_tie
    Settings.sheet_invalid_scope Settings.sheet_percent_base Settings.total_counts
    Settings.visibility SettingsChanged.changes Sheet.tie SheetDeclared.outcomes SheetLine.part
    ShowScene.summary Subject.of Subject.part SummarySent.speakers TakeOut.part Undoable.act
    Undoable.actor Undoable.agenda Undoable.items Undone.act Undone.cut VoteClosed.by
    VoteOpened.roll VoteText.readers WentOnWithOneCopy.by WriteNote.note WriteNote.speaker
"""
IN_PRIVATE = Scene.DOORS_FIRST, Scene.ITEM_FIRST
# Fields of the hub, columns, and parts of the files of `marks/files.py`.
GOES = (
    Goes(
        "A session's name, time and place, and who takes part, are no secret",
        Place.PORTAL | Place.ARCHIVE | Place.PAPERS | Place.GUESTS | Place.MAILS,
        "Session.name Session.venue Person.name",
    ),
    Goes(
        "The programme and the titles of its open documents go to everybody",
        Place.PORTAL | Place.ARCHIVE | Place.PAPERS | Place.GUESTS,
        "Sitting.title AddSitting.title CorrectSession.details CorrectSitting.details Item.title "
        "InsertItem.title document.number document.title upload.pdf:title upload.docx:title "
        "upload.jpg:title",
    ),
    Goes(
        "So does what is visible in such a document, once the clerk ticks it",
        Place.PORTAL | Place.ARCHIVE | Place.GUESTS,
        "document.body rendition_page.text upload.pdf:text upload.docx:text",
    ),
    Goes(
        "The public record: who presented, what was asked aloud, promised, voted on and adopted",
        Place.PORTAL | Place.ARCHIVE | Place.PAPERS,
        "Session.council Session.number Group.name Person.title Item.presenter "
        "InsertItem.presenter ChangeItem.presenter ChangeItem.title ListOfficeHolder.body "
        "ListOfficeHolder.office RegisterQuestion.topic RegisterQuestionFor.topic "
        "CapturePromise.body CapturePromise.text RewordPromise.body RewordPromise.text "
        "PrepareVote.title PrepareElection.title PrepareRating.title PrepareConfidenceVote.title "
        "Post.name Nominate.name Nominate.posts SheetLine.name SheetLine.posts Rule.citation "
        "resolution_text.draft resolution_text.title transcript_passage.text",
    ),
    Goes(
        "The same, where no paper has a place for it",
        Place.PORTAL | Place.ARCHIVE,
        "Session.kind Session.term ChangeGroup.title Rule.name resolution_text.locked",
    ),
    Goes(
        "The minutes must state these, and why a vote or an item was taken up again",
        Place.ARCHIVE | Place.PAPERS,
        "AnnulVote.reason OpenVote.repeat_reason ReopenItem.reason ProposeAmendment.body "
        "ProposeAmendment.place ProposeAmendment.text AskInWriting.topic AskInWriting.text "
        "EnterQuestion.topic EnterQuestion.text RegisterQuestion.text RegisterQuestionFor.text "
        "ReceiveAnswer.document SendInWriting.text SendSummary.points RenameGroupRoom.name "
        "Nominate.by Excluded.name Excluded.posts",
    ),
    Goes(
        "The portal has them only inside the minutes, which are unticked until a clerk ticks them",
        Place.PORTAL,
        "AnnulVote.reason OpenVote.repeat_reason ReopenItem.reason ProposeAmendment.body "
        "ProposeAmendment.place ProposeAmendment.text AskInWriting.text EnterQuestion.text "
        "RegisterQuestion.text RegisterQuestionFor.text ReceiveAnswer.document SendInWriting.text "
        "SendSummary.points RenameGroupRoom.name Nominate.by",
    ),
    Goes(
        "A session that hides nothing is archived with its plan, and its minutes even as a draft",
        Place.ARCHIVE,
        "IssueGroup.title OfficeHolder.body OfficeHolder.office Person.constituency Seat.label "
        "Seat.section ProposeGroup.title PrepareSeries.title Part.title minutes_customs.recipients",
    ),
    Goes(
        "A signed resolution is filed among the session's documents, under the council's name",
        Place.GUESTS,
        "Session.council resolution_text.title",
    ),
    Goes(
        "The course of an open sitting, and the archive's list of its papers",
        Place.ARCHIVE,
        "Room.name AddRoom.name AdoptGroups.decision DropItem.reason Item.resolution "
        "InsertItem.resolution ChangeItem.resolution PlanElection.title Post.approved_by "
        "Post.proposer RecordApproval.document ShowScene.text minutes_edition.entries "
        "outgoing_paper.recipients outgoing_paper.title outgoing_signer.capacity "
        "outgoing_signer.name",
    ),
    Goes(
        "The convening notice prints them",
        Place.PAPERS,
        "convening_notice.note convening_notice.number convening_notice.place "
        "convening_notice.signer convening_notice.signer_post",
    ),
    Goes(
        "A conclusion is issued in a notice, and given to a body as its task",
        Place.PAPERS | Place.GUESTS | Place.MAILS,
        "WriteNote.assignee WriteNote.text",
    ),
    Goes(
        "The body reads its task behind its link",
        Place.GUESTS,
        "task.title task.product task.quote task.source_title",
    ),
    Goes(
        "A guest reads their invitation and notices, and a document as the delegates get it",
        Place.GUESTS,
        "meeting_announcement.name meeting_announcement.venue notice.facts "
        "document_version.reason rendition.name rendition.outline upload.pdf:name "
        "upload.docx:name upload.jpg:name",
    ),
    Goes(
        "A clerk reads these in an edition's preview, or chooses them as proof, and publishes them",
        Place.PORTAL,
        "Person.constituency convening_issue.summons consultation_text.pieces ledger_promise.text "
        "petition.place petition.text petition_answer.text public_proof.title proof.jpg:title "
        "proof.pdf:title proof.pdf:text reception_day.host reception_day.place "
        "resolution_wording.text supervision.overseer supervision.title supervision_paper.fixed "
        "task.amount_of task.title task_report.text voter_meeting.delegates voter_meeting.place "
        "voter_meeting.venue",
    ),
    Goes(
        "The data API lists the centre's reports to the holder of a key",
        Place.PORTAL,
        "centre_report.title",
    ),
    Goes(
        "Closed doors hide the business, but not when and where the council sits",
        Place.PORTAL | Place.ARCHIVE | Place.PAPERS | Place.GUESTS,
        "AddSitting.title CorrectSession.details CorrectSitting.details",
        IN_PRIVATE,
    ),
    Goes(
        "Nor who its members are",
        Place.PORTAL | Place.ARCHIVE,
        "Person.name Person.title",
        IN_PRIVATE,
    ),
    Goes(
        "The list of attendance names them",
        Place.PAPERS,
        "Person.name",
        IN_PRIVATE,
    ),
    Goes(
        "The list of delegates says where they were elected",
        Place.PORTAL,
        "Person.constituency",
        IN_PRIVATE,
    ),
    Goes(
        "Rooms keep their names, as on the screens of those who are shut out",
        Place.ARCHIVE,
        "AddRoom.name RenameGroupRoom.name",
        IN_PRIVATE,
    ),
    Goes(
        "The council adopted this text in the open and issued it. The portal asks first",
        Place.PAPERS | Place.ARCHIVE,
        "resolution_text.draft",
        (Scene.AMENDED,),
    ),
)
# The search quotes the pages of the very files that are published.
_PUBLIC_FILES = select(edition_files.c.file).join(editions).where(editions.c.state == "published")
PUBLIC_PAGES = pages.c.rendition.in_(
    select(renditions.c.id).where(renditions.c.pdf.in_(_PUBLIC_FILES))
)


def spoil_the_rest(engine: Engine) -> None:
    """Add a planted word to every text that is not marked, and name its column in it."""
    with write(engine) as connection:
        spoil_the_log(connection)
        for table in office.tables.values():
            if table is changed_rows:
                continue
            marked = f"{MARKED.get(table.name, '')} {COMPARED.get(table.name, '')}".split()
            texts = (it for it in table.c if isinstance(it.type, Text) and it.name not in marked)
            free = [it for it in texts if not (it.primary_key or it.foreign_keys)]
            if free:
                spoilt = {it: it + f" zzcot_{table.name}_{it.name}" for it in free}
                private = ~PUBLIC_PAGES if table is pages else true()
                connection.execute(table.update().where(private).values(spoilt))


def spoil_the_compared(engine: Engine) -> None:
    with write(engine) as connection:
        for name, columns in COMPARED.items():
            table = office.tables[name]
            spoilt = {it: table.c[it] + f" zzcot_{name}_{it}" for it in columns.split()}
            connection.execute(table.update().values(spoilt))


def spoil_the_log(connection) -> None:
    """The data API finds a case's former body there, so only that stays, and the rows stay JSON."""
    for row in connection.execute(select(changed_rows)).mappings().all():
        spoilt = {
            side: json.dumps(
                {
                    name: f"{value} zzcot_log"
                    if isinstance(value, str) and name != "body"
                    else value
                    for name, value in json.loads(row[side]).items()
                }
            )
            for side in ("before", "after")
            if row[side]
        }
        own = changed_rows.update().filter_by(change=row["change"], position=row["position"])
        if spoilt:
            connection.execute(own.values(spoilt))
