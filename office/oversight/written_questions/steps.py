"""Builds and saves the form for each step of a written question.

"delivery" notes the day on which the office holder received it. The delegate may "accept" the
answer or "object", and "rule" records the Standing Committee's decision on an objection.
"recipient" names who gets the answer once the asker's mandate has ended.
"""

from datetime import date
from typing import Any

from sqlalchemy import Connection

from hub.errors import UserError
from hub.web.requests import PageRequest
from office.council.roster.queries import bodies_on
from office.kit.changes import Change
from office.kit.files.evidence import StoredFiles
from office.kit.rights.ability import leaving_delegates
from office.kit.tabular.words import normalize_text
from office.oversight.written_questions import forms, operations
from office.oversight.written_questions.queries import FILES, delegates
from office.oversight.written_questions.rules import Question, Stage, addressee
from office.oversight.written_questions.tables import answers, questions
from office.sessions.meetings.rules import FRONT


def question_form(
    connection: Connection, request: PageRequest, question: Question | None, *, by_office: bool
) -> forms.QuestionForm:
    """Build the form for a new or edited question. Only the Office chooses asker and day."""
    names = ("person", "day", "body", "respondent", "topic", "text")
    stored = {name: getattr(question, name) for name in names} if question else None
    if question and stored and addressee(question.body, "")[1] == question.respondent:
        stored["respondent"] = ""  # so that it follows another choice of body
    form = forms.QuestionForm(request.user.language, request.form or None, stored)
    _offer_bodies(connection, request, form, question)
    form.person.choices = {key: label for key, (_, label) in delegates(connection, request).items()}
    form.latest = request.today
    if question or not by_office:
        del form["person"]
    if not by_office:
        del form["day"]
    elif not (question or request.form):
        form.day.data = request.today
    return form


def _offer_bodies(
    connection: Connection,
    request: PageRequest,
    form: forms.QuestionForm | forms.AddresseeForm,
    question: Question | None,
) -> None:
    """Offer the bodies that can be questioned. Without a chosen one, a respondent must be typed."""
    units = bodies_on(connection, request.today, "peoples_committee", "department")
    bodies = [unit.name for unit in units if not FRONT.search(normalize_text(unit.name))]
    form.body.choices = {name: name for name in (*bodies, *([question.body] if question else ()))}
    form.respondent.required = not form.body.choices or bool(request.form and not form.body.data)
    if not form.body.choices:
        del form["body"]


def question_values(form: forms.QuestionForm) -> dict[str, Any]:
    """Return the form's data, with body and respondent each completed from the other."""
    values = dict(form.data)
    values["body"], values["respondent"] = addressee(values.get("body", ""), values["respondent"])
    return values


def submit(tx: Change, request: PageRequest, form: forms.QuestionForm) -> int:
    """Store the form's question and return its id. The asker must be a delegate in office."""
    defaults: dict[str, Any] = {"person": request.session.person, "day": request.today}
    values = defaults | question_values(form)
    serving = delegates(tx.connection, request)
    if serving and values["person"] not in serving:
        raise UserError("mandate_ended")
    asker = serving[values["person"]][0] if serving else request.user.name
    return operations.submit(tx, Question(**values, asker=asker))


def step_form(
    request: PageRequest, question: Question, step: str, *, by_office: bool
) -> forms.DatedForm:
    if step == "edit":
        return question_form(request.db, request, question, by_office=by_office)
    if step == "recipient":
        return _recipient_form(request, question)
    if step == "readdress":
        addressees = forms.AddresseeForm(request.user.language, request.form or None)
        _offer_bodies(request.db, request, addressees, question)
        return addressees
    last = question.answers[-1] if question.answers else None
    stored: dict[str, Any] | None = None
    corrects = step == "answer" and question.stage == Stage.ANSWERED
    if last and corrects:
        stored = {"notation": last.notation, "text": last.text}
    if last and step == "rule":
        day = last.ruled_on or request.today
        stored = {"ruling": last.ruling, "ruling_text": last.ruling_text, "day": day}
    form = FORMS[step](request.user.language, request.form or None, stored)
    form.earliest, form.latest = question.day, request.today
    if last and step == "object" and not question.refusal:
        form.latest = min(request.today, last.object_by)
    elif last:
        form.earliest = (last.replied_on if step == "rule" else last.ruled_on) or question.day
    if "day" in form and (corrects or not by_office):
        del form["day"]
    elif "day" in form and not (request.form or stored):
        form["day"].data = request.today
    return form


def _recipient_form(request: PageRequest, question: Question) -> forms.RecipientForm:
    leaving = leaving_delegates(request.db, request.today) - {question.recipient}
    serving = delegates(request.db, request).items()
    choices = {key: label for key, (_, label) in serving if key not in leaving}
    stored = {"recipient": question.recipient if question.recipient in choices else ""}
    form = forms.RecipientForm(request.user.language, request.form or None, stored)
    form.recipient.choices = choices
    return form


def save_step(
    tx: Change, question: Question, step: str, data: dict[str, Any], today: date, files: StoredFiles
) -> None:
    """Carry out a step. `data` are its form's values, and `files` the uploads of an answer."""
    question = operations.store(tx, question)
    operations.catch_up(tx, question)
    day = data.pop("day", today)
    last = question.answers[-1].id if question.answers else 0
    if question.refusal and step in ("accept", "object"):
        last = operations.keep_refusal(tx, question, question.refusal).id
    match step:
        case "delivery":
            operations.count_from(tx, question, day)
        case "recipient":
            operations.change_recipient(tx, question, data["recipient"] or "")
        case "withdraw":
            operations.withdraw(tx, question, data["reason"])
        case "readdress":
            operations.readdress(tx, question, *addressee(data["body"] or "", data["respondent"]))
        case "answer" if question.stage != Stage.ANSWERED:
            operations.enter_answer(tx, question, day, files, **data)
        case "answer":
            tx.update(answers, last, **data)
            for earlier in FILES.of(tx.connection, [last]) if files else ():
                FILES.amend(tx, last, [], earlier.file)
            FILES.amend(tx, last, files, "")
            operations.notify_delegate(tx, question, "written_questions.notice_answered")
        case "accept":
            tx.update(answers, last, replied_on=day, objection="", wish="")
            tx.update(questions, question.id, stage=Stage.CLOSED)
        case "object":
            tx.update(answers, last, replied_on=day, **data)
            tx.update(questions, question.id, stage=Stage.OBJECTED)
        case "rule":
            operations.recall_paper(tx, question.answers[-1].ruling_subject)
            tx.update(answers, last, ruled_on=day, **data)


def save_edit(tx: Change, question: Question, form: forms.QuestionForm) -> None:
    """Save an edited question, and take back its letter if anything has changed."""
    values = question_values(form)
    if any(getattr(question, name) != value for name, value in values.items()):
        operations.recall_paper(tx, question.letter_subject)
        tx.update(questions, question.id, **values)


FORMS: dict[str, type[forms.DatedForm]] = {
    "delivery": forms.DeliveryForm,
    "withdraw": forms.WithdrawalForm,
    "answer": forms.AnswerForm,
    "accept": forms.DatedForm,
    "object": forms.ObjectionForm,
    "recipient": forms.RecipientForm,
    "readdress": forms.AddresseeForm,
    "rule": forms.RulingForm,
}
