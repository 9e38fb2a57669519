"""The clerk's form for each action that takes a submission out of the inbox."""

from hub.web.requests import PageRequest
from office.casework.feedback.intake import LONGEST_WORDS
from office.casework.feedback.screening.forms import KIND_WORDS, YES_NO
from office.casework.letters.forms import (
    LONGEST_TEXT,
    NeutralSummaryField,
    placeholder,
    require_neutral,
)
from office.casework.letters.labels import KIND
from office.casework.petitions.online import OnlinePetitionForm
from office.kit.forms import ChoiceField, Field, Form, LongTextField, NameField, TextField
from office.public.citizen_inbox.operations import without_sender
from office.public.citizen_inbox.rules import Kind, Way
from office.public.citizen_inbox.tables import ReceivedItem
from office.public.delegate_messages.queries import recipients
from office.public.submissions.store import Content


class LetterForm(Form):
    kind = ChoiceField(KIND.label, KIND.choices, required=True, width=6)
    summary = LongTextField("letters.summary", required=True, longest=LONGEST_TEXT)
    neutral = NeutralSummaryField()


class SealedLetterForm(Form):
    """The letter form for a denunciation.

    A clerk without a permit cannot read it, and leaves its summary to somebody who has one.
    """

    kind = ChoiceField(KIND.label, KIND.choices, required=True, width=6)
    summary = LongTextField("letters.neutral_shown", required=True)

    def validate_summary(self, field: Field) -> None:
        require_neutral(field, self)


class ReportForm(Form):
    kind = ChoiceField("screening.kind", KIND_WORDS, required=True)
    place = TextField("citizen_inbox.place", required=True)
    said = LongTextField("citizen_inbox.text", required=True, longest=LONGEST_WORDS)


class DelegateForm(Form):
    delegate = NameField("doors.delegate", required=True, width=6)


class ReplyForm(Form):
    reply = LongTextField("citizen_inbox.reply", required=True)


class DeclineForm(Form):
    erase = ChoiceField("citizen_inbox.erase", YES_NO, default="no", width=6)


def form_for(way: Way, request: PageRequest, item: ReceivedItem, content: Content) -> Form:
    """Return a way's form, filled from `content`, which is empty if the clerk may not see it."""
    language, sent = request.user.language, request.form or None
    place = content.details.get("place", "")
    if way == Way.PETITION:
        return OnlinePetitionForm(request.db, request, without_sender(content, content.text), place)
    if way == Way.LETTER:
        letter_form = SealedLetterForm if item.kind == Kind.DENUNCIATION else LetterForm
        return letter_form(language, sent, None if sent else _letter_values(item, content))
    if way == Way.REPORT:
        return ReportForm(language, sent, None if sent else {"said": content.text, "place": place})
    if way == Way.DELEGATE:
        form = DelegateForm(language, sent)
        form.delegate.choices = recipients(request.db, request.now)
        return form
    return ReplyForm(language, sent) if way == Way.REPLY else DeclineForm(language, sent)


def _letter_values(item: ReceivedItem, content: Content) -> dict[str, str]:
    """Return the letter form's initial values.

    A denunciation may describe its writer, so its words are not proposed as the summary.
    """
    if item.kind == Kind.DENUNCIATION:
        return {"kind": item.kind, "summary": placeholder()}
    summary = without_sender(content, content.text)
    return {"kind": item.kind if item.kind == Kind.COMPLAINT else "", "summary": summary}
