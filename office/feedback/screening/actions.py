"""What the centre can do to one case, each with its form and the cases that it fits."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any, NamedTuple

from sqlalchemy import select

from hub.auth import accounts
from hub.catalogue import LANGUAGES, text
from hub.errors import UserError
from office.feedback import answers as feedback_answers
from office.feedback import dispatch, notifications, public, store
from office.feedback.cues import NUMBERS
from office.feedback.rules import OPEN, UNCOUNTED, AnswerState, Reason, State, Step, format_code
from office.feedback.screening import erasure, forms
from office.feedback.screening.people import recount
from office.feedback.screening.queries import Leads, Voices, refuses, reporters_of
from office.feedback.screening.tables import moved
from office.feedback.screening.to_petition import move_to_petitions, petition_form, petition_of
from office.feedback.tables import answers
from office.kit.council.profile import module_on
from office.kit.rights.actors import people_in_units
from office.kit.rights.bodies import Body
from office.kit.rights.tables import unit
from office.privacy.detection import is_confirmed, require_confirmation

if TYPE_CHECKING:
    from collections.abc import Callable

    from sqlalchemy import Connection, RowMapping

    from hub.web.requests import PageRequest
    from office.kit.changes import Change
    from office.kit.forms import Form

WITH_LEAD = State.HANDLING, State.ASKING


class Act(NamedTuple):
    form: Callable[[Connection, PageRequest, RowMapping], Form]
    do: Callable[[Change, RowMapping, Any], None]
    states: tuple[State, ...]
    also: Callable[[Connection, RowMapping], object] = lambda *_: True
    final: bool = False  # no undo

    def fits(self, connection: Connection, case: RowMapping) -> bool:
        return case["state"] in self.states and bool(self.also(connection, case))


def letter_of(connection: Connection, case: RowMapping) -> int | None:
    return connection.scalar(select(moved.c.letter).filter_by(feedback=case["id"]))


def has_words(connection: Connection, case: RowMapping) -> bool:
    return case["reason"] != Reason.SECRET and not letter_of(connection, case)


def _is_still_here(connection: Connection, case: RowMapping) -> bool:
    return has_words(connection, case) and not petition_of(connection, case)


def set_words(tx: Change, case: RowMapping, form: forms.WordsForm) -> None:
    columns = form.columns(case)
    if columns["public"] and refuses(reporters_of(tx.connection, case["id"])):
        raise UserError("screening.no_consent")
    if columns["public"]:
        require_confirmation(form.texts, form.ask.form)
    store.amend(tx, case["id"], **columns)
    for answer, texts in form.answer_fields(case).items():
        tx.update(answers, answer, text=texts["text"], team=texts["team"])


def _edit_words(tx: Change, case: RowMapping, form: forms.WordsForm) -> None:
    set_words(tx, case, form)
    if lead := form.new_lead():
        dispatch.pass_on(tx, case["id"], lead, text(LANGUAGES[0], "screening.commune_corrected"))


def words_of(case: RowMapping) -> dict[str, Any]:
    choices = {value: "yes" if case[value] else "no" for value in ("public", "public_place")}
    return {**case, **choices, "commune": str(case["commune"] or "")}


def _words_form(connection: Connection, request: PageRequest, case: RowMapping) -> forms.WordsForm:
    begun = words_of(case) | forms.answer_values(connection, case)
    form = forms.words_form_with_answers(connection, case)(connection, request, begun)
    leads = Leads(connection, request.today)
    form.offer(leads, case["commune"])
    form.ask_about_move(leads, case, case["body"])
    form.beside = [it for answer in form.answer_fields(case).values() for it in answer.values()]
    return form


def _pass_form(connection: Connection, request: PageRequest, case: RowMapping) -> forms.PassForm:
    form = forms.PassForm(connection, request)
    form.beside = case["title"], case["text"]  # another body will read them
    return form


def _person_form(
    connection: Connection, request: PageRequest, case: RowMapping
) -> forms.PersonForm:
    form, names = forms.PersonForm(connection, request), accounts.names(request.site.auth)
    earlier = feedback_answers.last_answer(connection, case["id"], AnswerState.PUBLISHED)
    people = people_in_units(connection, unit.c.id == case["unit"], request.now)
    others = [person for person in people if not earlier or person != earlier["owner"]]
    form.is_same_person = bool(people) and not others
    form.person.choices = {
        person: names.get(person, person) for person in others or people if person != case["person"]
    }
    return form


def _elsewhere_form(
    connection: Connection, request: PageRequest, case: RowMapping
) -> forms.ElsewhereForm:
    """Words of an emergency propose the numbers to call."""
    numbers = sorted(Voices(connection, request, case["id"]).warnings.intersection(NUMBERS))
    message = text(LANGUAGES[0], "screening.told_emergency", numbers=", ".join(numbers))
    begun = {"reason": Reason.EMERGENCY, "where_to": message} if numbers else None
    return forms.ElsewhereForm(connection, request, begun)


def _letter_form(connection: Connection, request: PageRequest, _: RowMapping) -> forms.LetterForm:
    return forms.LetterForm(connection, request, {"kind": request.query.get("kind", "")})


def _empty(
    form: type[forms.CaseForm],
) -> Callable[[Connection, PageRequest, RowMapping], forms.CaseForm]:
    return lambda connection, request, _: form(connection, request)


def _send_elsewhere(tx: Change, case: RowMapping, form: forms.ElsewhereForm) -> None:
    """Reject a report, and say where to turn instead.

    The reporter reads this unmasked, since it often gives an authority's number or address.
    """
    dispatch.reject(tx, case["id"], form.reason.data, form.where_to.data)


def _pass_on(tx: Change, case: RowMapping, form: forms.PassForm) -> None:
    if form.lead.unit == case["unit"]:
        raise UserError("screening.same_body")
    if not is_confirmed(form.texts, form.ask.form):
        raise UserError("privacy.unconfirmed_field")
    dispatch.pass_on(tx, case["id"], form.lead, form.why.data)


def _name_person(tx: Change, case: RowMapping, form: forms.PersonForm) -> None:
    dispatch.pass_on(tx, case["id"], Body(case["body"], case["unit"]), "", form.person.data)
    store.amend(tx, case["id"], asked_due=case["asked_due"])  # the body is the same


def _merge(tx: Change, case: RowMapping, form: forms.MergeForm) -> None:
    into = public.main_case(tx.connection, form.into)
    if into["state"] not in OPEN:
        raise UserError("screening.merge_closed", code=format_code(into["code"]))
    dispatch.merge(tx, case["id"], into["id"])
    recount(tx, form.ask.site.auth.settings, into["id"])
    if case["urgent"] and into["state"] == State.RECEIVED:
        dispatch.set_urgent(tx, into["id"], urgent=True)


def _decide(tx: Change, case: RowMapping, form: forms.ExtensionForm) -> None:
    granted = form.decision.data == "granted"
    feedback_answers.decide_extension(tx, case["id"], granted=granted, why=form.why.data)


def _remind(tx: Change, case: RowMapping, form: forms.RemindForm) -> None:
    if (case["last_step"], case["moved_on"]) == (Step.REMINDED, store.today_of(tx)):
        raise UserError("screening.reminded_today")
    row = store.move(tx, case["id"], Step.REMINDED, form.note.data)
    notifications.notify_lead(
        tx, row, "feedback.notice_reminded", reason=form.note.data or row["title"]
    )


def _restore(tx: Change, case: RowMapping, form: forms.CaseForm) -> None:
    """The deadline is the one it had: a mistake of the centre wins nobody time."""
    state = State.HANDLING if case["body"] else State.RECEIVED
    row = store.move(tx, case["id"], Step.RESTORED, state=state, reason="", remark="", same_as=None)
    main = case
    while main["same_as"]:
        main = store.read(tx.connection, main["same_as"])
        recount(tx, form.ask.site.auth.settings, main["id"])
    if row["body"]:
        notifications.notify_lead(tx, row, "feedback.notice_given")


def _to_letters(tx: Change, case: RowMapping, form: forms.LetterForm) -> None:
    settings = form.ask.site.auth.settings
    erasure.move_to_letters(tx, settings, case, form.kind.data, form.neutral.data)


ACTS = {
    "words": Act(_words_form, _edit_words, tuple(set(State) - {*UNCOUNTED, State.RECEIVED})),
    "extension": Act(
        _empty(forms.ExtensionForm), _decide, WITH_LEAD, lambda _, row: row["asked_due"]
    ),
    "remind": Act(_empty(forms.RemindForm), _remind, (State.HANDLING,)),
    "pass": Act(_pass_form, _pass_on, WITH_LEAD),
    "person": Act(_person_form, _name_person, WITH_LEAD),
    "ask": Act(
        _empty(forms.QuestionForm),
        lambda tx, case, form: dispatch.ask(tx, case["id"], form.question.data),
        (State.RECEIVED, State.HANDLING),
        lambda connection, case: not store.has_step(connection, case["id"], Step.ASKED),
    ),
    "resume": Act(
        _empty(forms.ReplyForm),
        lambda tx, case, form: dispatch.resume(tx, case["id"], form.reply.data),
        (State.ASKING,),
    ),
    "merge": Act(_empty(forms.MergeForm), _merge, OPEN),
    "elsewhere": Act(_elsewhere_form, _send_elsewhere, OPEN),
    "spam": Act(
        _empty(forms.CaseForm),
        lambda tx, case, _: dispatch.reject(tx, case["id"], Reason.SPAM, ""),
        (State.RECEIVED,),
    ),
    "restore": Act(_empty(forms.CaseForm), _restore, UNCOUNTED, _is_still_here),
    "petition": Act(
        petition_form, move_to_petitions, OPEN, lambda *_: module_on("petitions"), final=True
    ),
    "letter": Act(_letter_form, _to_letters, (*OPEN, State.REJECTED), _is_still_here, final=True),
    "secret": Act(
        _empty(forms.SecretForm),
        lambda tx, case, _: erasure.erase_secret(tx, case),
        tuple(State),
        has_words,
        final=True,
    ),
}


def fitting(connection: Connection, case: RowMapping) -> list[str]:
    return [name for name, action in ACTS.items() if action.fits(connection, case)]
