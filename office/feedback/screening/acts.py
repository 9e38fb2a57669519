"""What the centre can do to one case, each with its form and the cases that it fits."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any, NamedTuple

from sqlalchemy import select

from hub.auth import accounts
from hub.catalogue import LANGUAGES, text
from hub.meeting.base import Refused
from office.feedback import public, records, resolving, routing, telling
from office.feedback.cues import NUMBERS
from office.feedback.rules import OPEN, UNCOUNTED, AnswerState, Reason, State, Step, in_pairs
from office.feedback.screening import erasing, forms
from office.feedback.screening.reading import Leads, Voices, refuses, reporters_of
from office.feedback.screening.tables import moved
from office.feedback.tables import answers
from office.kit.rights.actors import people_of
from office.kit.rights.tables import unit
from office.privacy.detection import require_confirmation
from office.tasks.assigning import Body

if TYPE_CHECKING:
    from collections.abc import Callable

    from sqlalchemy import Connection, RowMapping

    from hub.web.asking import Ask
    from office.kit.changes import Change

WITH_LEAD = State.HANDLING, State.ASKING


class Act(NamedTuple):
    form: Callable[[Connection, Ask, RowMapping], forms.CaseForm]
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


def set_words(c: Change, case: RowMapping, form: forms.WordsForm) -> None:
    columns = form.columns(case)
    if columns["public"] and refuses(reporters_of(c.connection, case["id"])):
        raise Refused("screening.no_consent")
    if columns["public"]:
        require_confirmation(form.public_texts(case), form.ask.form)
    records.amend(c, case["id"], **columns)
    for answer, texts in form.answer_fields(case).items():
        c.update(answers, answer, text=texts["text"], team=texts["team"])


def words_of(case: RowMapping) -> dict[str, Any]:
    choices = {it: "yes" if case[it] else "no" for it in ("public", "public_place")}
    return {**case, **choices, "commune": str(case["commune"] or "")}


def _words_form(connection: Connection, ask: Ask, case: RowMapping) -> forms.WordsForm:
    begun = words_of(case) | forms.answer_values(connection, case)
    form = forms.words_form_with_answers(connection, case)(connection, ask, begun)
    form.offer(Leads(connection, ask.today), case["commune"])
    return form


def _person_form(connection: Connection, ask: Ask, case: RowMapping) -> forms.PersonForm:
    form, names = forms.PersonForm(connection, ask), accounts.names(ask.site.doors)
    earlier = resolving.last_answer(connection, case["id"], AnswerState.PUBLISHED)
    taken = case["person"], earlier and earlier["owner"]
    people = people_of(connection, unit.c.id == case["unit"], ask.now)
    form.person.choices = {it: names.get(it, it) for it in people if it not in taken}
    return form


def _elsewhere_form(connection: Connection, ask: Ask, case: RowMapping) -> forms.ElsewhereForm:
    """Words of an emergency propose the numbers to call."""
    numbers = sorted(Voices(connection, ask, case["id"]).warnings.intersection(NUMBERS))
    told = text(LANGUAGES[0], "screening.told_emergency", numbers=", ".join(numbers))
    begun = {"reason": Reason.EMERGENCY, "where_to": told} if numbers else None
    return forms.ElsewhereForm(connection, ask, begun)


def _empty(form: type[forms.CaseForm]) -> Callable[[Connection, Ask, RowMapping], forms.CaseForm]:
    return lambda connection, ask, _: form(connection, ask)


def _pass_on(c: Change, case: RowMapping, form: forms.PassForm) -> None:
    if form.lead.unit == case["unit"]:
        raise Refused("screening.same_body")
    routing.pass_on(c, case["id"], form.lead, form.why.data)


def _name_person(c: Change, case: RowMapping, form: forms.PersonForm) -> None:
    routing.pass_on(c, case["id"], Body(case["body"], case["unit"]), "", form.person.data)
    records.amend(c, case["id"], asked_due=case["asked_due"])  # the body is the same


def _merge(c: Change, case: RowMapping, form: forms.MergeForm) -> None:
    into = public.main_case(c.connection, form.into)
    if into["state"] not in OPEN:
        raise Refused("screening.merge_closed", code=in_pairs(into["code"]))
    routing.merge(c, case["id"], into["id"])
    if case["urgent"] and into["state"] == State.RECEIVED:
        routing.set_urgent(c, into["id"], urgent=True)


def _decide(c: Change, case: RowMapping, form: forms.ExtensionForm) -> None:
    granted = form.decision.data == "granted"
    resolving.decide_extension(c, case["id"], granted=granted, why=form.why.data)


def _remind(c: Change, case: RowMapping, form: forms.RemindForm) -> None:
    if (case["last_step"], case["moved_on"]) == (Step.REMINDED, records.today_of(c)):
        raise Refused("screening.reminded_today")
    row = records.move(c, case["id"], Step.REMINDED, form.note.data)
    telling.tell_lead(c, row, "feedback.notice_reminded", reason=form.note.data or row["title"])


def _restore(c: Change, case: RowMapping, _: forms.CaseForm) -> None:
    """The deadline is the one it had: a mistake of the centre wins nobody time."""
    main = case
    while main["same_as"]:
        main = records.read(c.connection, main["same_as"])
        records.amend(c, main["id"], people=max(1, main["people"] - case["people"]))
    state = State.HANDLING if case["body"] else State.RECEIVED
    records.move(c, case["id"], Step.RECEIVED, state=state, reason="", remark="", same_as=None)


def _to_letters(c: Change, case: RowMapping, form: forms.LetterForm) -> None:
    settings = form.ask.site.doors.settings
    erasing.move_to_letters(c, settings, case, form.kind.data, form.scans)


ACTS = {
    "words": Act(_words_form, set_words, tuple(set(State) - {*UNCOUNTED, State.RECEIVED})),
    "extension": Act(
        _empty(forms.ExtensionForm), _decide, WITH_LEAD, lambda _, it: it["asked_due"]
    ),
    "remind": Act(_empty(forms.RemindForm), _remind, (State.HANDLING,)),
    "pass": Act(_empty(forms.PassForm), _pass_on, WITH_LEAD),
    "person": Act(_person_form, _name_person, WITH_LEAD),
    "ask": Act(
        _empty(forms.QuestionForm),
        lambda c, case, form: routing.ask(c, case["id"], form.question.data),
        (State.RECEIVED, State.HANDLING),
        lambda connection, case: not records.has_step(connection, case["id"], Step.ASKED),
    ),
    "resume": Act(
        _empty(forms.ReplyForm),
        lambda c, case, form: routing.resume(c, case["id"], form.reply.data),
        (State.ASKING,),
    ),
    "merge": Act(_empty(forms.MergeForm), _merge, OPEN),
    "elsewhere": Act(
        _elsewhere_form,
        lambda c, case, form: routing.reject(c, case["id"], form.reason.data, form.where_to.data),
        OPEN,
    ),
    "spam": Act(
        _empty(forms.CaseForm),
        lambda c, case, _: routing.reject(c, case["id"], Reason.SPAM, ""),
        (State.RECEIVED,),
    ),
    "restore": Act(_empty(forms.CaseForm), _restore, UNCOUNTED, has_words),
    "letter": Act(_empty(forms.LetterForm), _to_letters, (*OPEN, State.REJECTED), has_words, True),
    "secret": Act(
        _empty(forms.SecretForm),
        lambda c, case, _: erasing.erase_secret(c, case),
        tuple(State),
        has_words,
        final=True,
    ),
}


def fitting(connection: Connection, case: RowMapping) -> list[str]:
    return [name for name, act in ACTS.items() if act.fits(connection, case)]
