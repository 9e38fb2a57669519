"""Every column that may name a person is a `Holding`, or is listed here with what it is instead."""

import re

from sqlalchemy import JSON, Text

from office.kit.database.migrate import load_metadata
from office.kit.holdings.handover import holdings

# Add a name here if you call such a column something else.
NAMES = re.compile(
    r".*_by|actor|appraiser|asker|assignee|author|chair|delegates?|deputy|drafter|editor|going"
    r"|handler|holder|hosts?|invited|members|moderator|overseer|owner|people|person|proposer"
    r"|receiver|recipient|respondent|reviewer|roster|secretary|sender|signer|speaker|submitter"
)
DECIDED = {
    "Records who did something. What is still open goes by role or unit": """
        bill.owner bill_comment.author bill_comment.owner centre_report.owner code_reissue.person
        consultation_answer.person consultation_comment.moderator convening_comment.person
        convening_reply.person convening_reply.recorded_by counter_code.person counter_visit.person
        delegate_letter.person document_opening.person document_version.author edition_act.actor
        exchange_inbox.decided_by exchange_outbox.owner feedback_answer.owner feedback_look.person
        feedback_step.actor field_visit_entry.person guest.owner inbox_item.handled_by
        incoming_paper.owner legal_finding.owner letter.owner letter_look.person
        letter_permit.granted_by letter_step.owner minutes_edit.author news_draft.editor
        office_change.actor opinion_answer.person outgoing_paper.owner petition.owner
        petition_answer.owner petition_pass.owner petition_question.owner proceedings_edit.author
        questioning_proposal.author reception_entry.owner session_draft.assigned_by
        session_draft.decided_by session_draft.owner session_draft.registered_by supervision.owner
        supervision_proposal.owner task_explanation.judged_by task_explanation.owner
        task_extension.decided_by task_extension.owner task_instruction.owner task_link.owner
        task_report.judged_by task_report.owner task_step.owner transcript.confirmed_by
        transcript.corrected_by transcript.speaker transcript_replacement.confirmed_by
        transcript_replacement.person voter_meeting.owner voter_question.person
        written_ballot.entered_by written_ballot.person centre_plan.owner
    """,
    "Is a delegate's own act, which nobody can take over": """
        ledger_question.asker supervision_proposal.person voter_question.recipient
        written_question.asker written_question.person
    """,
    "Is a post or a mandate, or counts only while its person has one": """
        closed_account.person post.person roster_mandate.person suspension.person
        absence.person document_recipient.person task_link.person
    """,
    "Lists who takes part in something, and is edited with it or follows the roster": """
        body_rules.invited body_rules.secretary calendar_line.people convening_issue.roster
        field_visit.going meeting_invitation.person opinion_form.roster proceedings_survey.members
        supervision_member.person voter_meeting.delegates voter_meeting_invitation.roster
        written_decision.roster document_closed_audience.person
    """,
    "Is private to its person, and of no use without their sign-in": """
        document_note.owner field_visit_device.person file_upload.owner import_draft.owner
        failed_mail.person
        intake_file.owner job.owner library_import.owner mailbox.person notice.person
        person_phone.person phone_account.person phone_batch.person saved_view.owner
        signing_certificate.person signing_picture.holder task_draft.owner zalo_consent.recipient
        zalo_message.recipient
    """,
    "Proposes a person for a task, which is held once it is given": """
        proceedings_duty.assignee task_draft.person
    """,
    "Holds words as they were written, or somebody without an account": """
        calendar_line.chair consultation_comment.author consultation_text.drafter
        convening_notice.signer exchange_inbox.sender feedback_mail.receiver feedback_text.receiver
        field_visit.hosts imported_appraiser.appraiser imported_appraiser.submitter
        incoming_paper.handler incoming_paper.sender ledger_question.respondent
        legal_finding.reviewer letter_step.signer outgoing_paper.drafter outgoing_paper.kept_by
        outgoing_paper.signer phone_account.holder phone_item.holder portal_look.tested_by
        proceedings_survey.hosts reception_day.host reception_entry.host resolution.signer
        sent_event.host
        session_draft.submitter supervision.overseer supervision_proposal.overseer
        supervision_proposal.proposer task_explanation.given_by voter_meeting_invitation.sender
        written_question.respondent
    """,
}


def test_each_column_that_names_a_person_is_decided_once():
    columns = [
        str(column)
        for table in load_metadata().tables.values()
        for column in table.c
        if NAMES.fullmatch(column.name) and isinstance(column.type, Text | JSON)
    ]
    held = [str(column) for holding in holdings() for column in holding.columns]
    listed = " ".join(DECIDED.values()).split()
    assert sorted([*columns, "letter_permit.id"]) == sorted([*held, *listed])
