"""What the centre can do to one case, each with its form and the cases that it fits."""

from collections.abc import Callable
from typing import Any, NamedTuple

from sqlalchemy import Connection, select

from hub.auth import accounts
from hub.catalogue import LANGUAGES, text
from hub.errors import UserError
from hub.web.requests import PageRequest
from office.casework.feedback import alarms, dispatch, notifications, store
from office.casework.feedback import answers as feedback_answers
from office.casework.feedback.cues import EMERGENCY_NUMBERS
from office.casework.feedback.rules import (
    OPEN,
    UNCOUNTED,
    AnswerState,
    Reason,
    State,
    Step,
    format_code,
)
from office.casework.feedback.screening import erasure, forms
from office.casework.feedback.screening.people import recount
from office.casework.feedback.screening.queries import (
    Leads,
    ReporterTexts,
    refuses_publication,
    reporters_of,
)
from office.casework.feedback.screening.tables import moved
from office.casework.feedback.screening.to_petition import (
    move_to_petitions,
    petition_form,
    petition_of,
)
from office.casework.feedback.tables import FeedbackCase, answers
from office.kit.changes import Change
from office.kit.council.profile import module_on
from office.kit.forms import Form
from office.kit.rights.actors import people_in_units
from office.kit.rights.tables import unit
from office.text.privacy.detection import is_confirmed, require_confirmation

WITH_LEAD = State.HANDLING, State.ASKING


class CaseAction(NamedTuple):
    """An action on a case. It is offered in `states`, if `condition` also holds."""

    form: Callable[[Connection, PageRequest, FeedbackCase], Form]
    perform: Callable[[Change, FeedbackCase, Any], None]
    states: tuple[State, ...]
    condition: Callable[[Connection, FeedbackCase], object] = lambda *_: True
    final: bool = False  # no undo

    def fits(self, connection: Connection, case: FeedbackCase) -> bool:
        return case.state in self.states and bool(self.condition(connection, case))


def letter_of(connection: Connection, case: FeedbackCase) -> int | None:
    letter_id: int | None = connection.scalar(select(moved.c.letter).filter_by(feedback=case.id))
    return letter_id


def has_words(connection: Connection, case: FeedbackCase) -> bool:
    """Return whether a case still has its text: it was neither erased nor moved to a letter."""
    return case.reason != Reason.SECRET and not letter_of(connection, case)


def _is_still_here(connection: Connection, case: FeedbackCase) -> bool:
    """Return whether a case has its text and was not moved to the petitions either."""
    return has_words(connection, case) and not petition_of(connection, case)


def set_words(tx: Change, case: FeedbackCase, form: forms.WordsForm) -> None:
    """Save a case's edited texts, place and answers.

    Making it public needs the reporter's consent and the clerk's confirmation of flagged words.
    """
    columns = form.columns(case)
    if columns["public"] and refuses_publication(reporters_of(tx.connection, case.id)):
        raise UserError("screening.no_consent")
    if columns["public"]:
        require_confirmation(form.texts, form.request.form)
    store.amend(tx, case.id, **columns)
    for answer, texts in form.answer_fields(case).items():
        tx.update(answers, answer, text=texts["text"], team=texts["team"])


def _edit_words(tx: Change, case: FeedbackCase, form: forms.WordsForm) -> None:
    """Save the edited case, and pass it on if its corrected commune has another lead."""
    set_words(tx, case, form)
    if lead := form.new_lead():
        dispatch.pass_on(tx, case.id, lead, text(LANGUAGES[0], "screening.commune_corrected"))


def form_values(case: FeedbackCase) -> dict[str, Any]:
    values = case.as_dict()
    choices = {name: "yes" if values[name] else "no" for name in ("public", "public_place")}
    return {**values, **choices, "commune": str(case.commune or "")}


def _words_form(
    connection: Connection, request: PageRequest, case: FeedbackCase
) -> forms.WordsForm:
    initial = form_values(case) | forms.answer_values(connection, case)
    form = forms.words_form_with_answers(connection, case)(connection, request, initial)
    leads = Leads(connection, request.today)
    form.offer(leads, case.commune)
    form.ask_about_move(leads, case, case.body)
    form.beside = [words for texts in form.answer_fields(case).values() for words in texts.values()]
    return form


def _pass_form(connection: Connection, request: PageRequest, case: FeedbackCase) -> forms.PassForm:
    form = forms.PassForm(connection, request)
    form.beside = case.title, case.text  # another body will read them
    return form


def _person_form(
    connection: Connection, request: PageRequest, case: FeedbackCase
) -> forms.PersonForm:
    """Return the form that names the official who is to answer.

    Whoever gave the published answer is offered only if the body has nobody else.
    """
    form, names = forms.PersonForm(connection, request), accounts.names(request.site.auth)
    earlier = feedback_answers.last_answer(connection, case.id, AnswerState.PUBLISHED)
    people = people_in_units(connection, unit.c.id == case.unit, request.now)
    others = [person for person in people if not earlier or person != earlier.owner]
    form.is_same_person = bool(people) and not others
    form.person.choices = {
        person: names.get(person, person) for person in others or people if person != case.person
    }
    return form


def _elsewhere_form(
    connection: Connection, request: PageRequest, case: FeedbackCase
) -> forms.ElsewhereForm:
    """Return the form for rejecting a report. For an emergency it proposes the numbers to call."""
    numbers = sorted(
        ReporterTexts(connection, request, case.id).warnings.intersection(EMERGENCY_NUMBERS)
    )
    message = text(LANGUAGES[0], "screening.told_emergency", numbers=", ".join(numbers))
    initial = {"reason": Reason.EMERGENCY, "where_to": message} if numbers else None
    return forms.ElsewhereForm(connection, request, initial)


def _letter_form(connection: Connection, request: PageRequest, _: FeedbackCase) -> forms.LetterForm:
    return forms.LetterForm(connection, request, {"kind": request.query.get("kind", "")})


def _blank_form(
    form: type[forms.CaseForm],
) -> Callable[[Connection, PageRequest, FeedbackCase], forms.CaseForm]:
    return lambda connection, request, _: form(connection, request)


def _send_elsewhere(tx: Change, case: FeedbackCase, form: forms.ElsewhereForm) -> None:
    """Reject a report, and say where to turn instead.

    The reporter reads this unmasked, since it often gives an authority's number or address.
    """
    dispatch.reject(tx, case.id, form.reason.data, form.where_to.data)


def _pass_on(tx: Change, case: FeedbackCase, form: forms.PassForm) -> None:
    """Give a case to another body. The clerk must confirm any personal data that it will read."""
    if form.lead.unit == case.unit:
        raise UserError("screening.same_body")
    if not is_confirmed(form.texts, form.request.form):
        raise UserError("privacy.unconfirmed_field")
    dispatch.pass_on(tx, case.id, form.lead, form.why.data)


def _merge(tx: Change, case: FeedbackCase, form: forms.MergeForm) -> None:
    """Merge a case into the one that the form names, or into that one's own main case.

    Raise UserError unless the target is open.
    """
    into = store.main_case(tx.connection, form.into)
    if into.state not in OPEN:
        raise UserError("screening.merge_closed", code=format_code(into.code))
    dispatch.merge(tx, case.id, into.id)
    recount(tx, form.request.site.auth.settings, into.id)


def _decide_extension(tx: Change, case: FeedbackCase, form: forms.ExtensionForm) -> None:
    granted = form.decision.data == "granted"
    feedback_answers.decide_extension(tx, case.id, granted=granted, why=form.why.data)


def _remind(tx: Change, case: FeedbackCase, form: forms.RemindForm) -> None:
    """Send the lead a reminder, at most once a day."""
    if (case.last_step, case.moved_on) == (Step.REMINDED, store.today_of(tx)):
        raise UserError("screening.reminded_today")
    reminded = store.take_step(tx, case.id, Step.REMINDED, form.note.data)
    notifications.notify_lead(
        tx, reminded, "feedback.notice_reminded", reason=form.note.data or reminded.title
    )


def _restore(tx: Change, case: FeedbackCase, form: forms.CaseForm) -> None:
    """Restore a rejected or merged case, and count the people of the cases that it leaves."""
    dispatch.restore(tx, case.id)
    main = case
    while main.same_as:
        main = store.get_case(tx.connection, main.same_as)
        recount(tx, form.request.site.auth.settings, main.id)


def _to_letters(tx: Change, case: FeedbackCase, form: forms.LetterForm) -> None:
    """Move a report to the register of letters, and erase it here.

    The reports that are merged into it go along only if the clerk says so.
    """
    settings = form.request.site.auth.settings
    if not form.request.form.get("along"):
        # They may be about the same people, so none goes back to a body or the public unread.
        dispatch.release_merged(tx, case.id, to_screening=True)
    erasure.move_to_letters(tx, settings, case, form.kind.data, form.neutral.data)


ACTS = {
    "words": CaseAction(_words_form, _edit_words, tuple(set(State) - {*UNCOUNTED, State.RECEIVED})),
    "extension": CaseAction(
        _blank_form(forms.ExtensionForm),
        _decide_extension,
        WITH_LEAD,
        lambda _, case: case.asked_due,
    ),
    "remind": CaseAction(_blank_form(forms.RemindForm), _remind, (State.HANDLING,)),
    "pass": CaseAction(_pass_form, _pass_on, WITH_LEAD),
    "person": CaseAction(
        _person_form,
        lambda tx, case, form: dispatch.name_person(tx, case.id, form.person.data),
        WITH_LEAD,
    ),
    "calm": CaseAction(
        _blank_form(forms.CaseForm),
        lambda tx, case, _: alarms.calm(tx, case.id),
        (*WITH_LEAD, State.REVIEWING),
        alarms.is_alarmed,
    ),
    "ask": CaseAction(
        _blank_form(forms.QuestionForm),
        lambda tx, case, form: dispatch.ask(tx, case.id, form.question.data),
        (State.RECEIVED, State.HANDLING),
        lambda connection, case: not store.has_step(connection, case.id, Step.ASKED),
    ),
    "resume": CaseAction(
        _blank_form(forms.ReplyForm),
        lambda tx, case, form: dispatch.resume(tx, case.id, form.reply.data),
        (State.ASKING,),
    ),
    "merge": CaseAction(_blank_form(forms.MergeForm), _merge, OPEN),
    "elsewhere": CaseAction(_elsewhere_form, _send_elsewhere, OPEN),
    "spam": CaseAction(
        _blank_form(forms.CaseForm),
        lambda tx, case, _: dispatch.reject(tx, case.id, Reason.SPAM, ""),
        (State.RECEIVED,),
    ),
    "restore": CaseAction(_blank_form(forms.CaseForm), _restore, UNCOUNTED, _is_still_here),
    "petition": CaseAction(
        petition_form, move_to_petitions, OPEN, lambda *_: module_on("petitions"), final=True
    ),
    "letter": CaseAction(
        _letter_form, _to_letters, (*OPEN, State.REJECTED), _is_still_here, final=True
    ),
    "secret": CaseAction(
        _blank_form(forms.SecretForm),
        lambda tx, case, _: erasure.erase_secret(tx, case),
        tuple(State),
        has_words,
        final=True,
    ),
}


def possible_actions(connection: Connection, case: FeedbackCase) -> list[str]:
    return [name for name, action in ACTS.items() if action.fits(connection, case)]
