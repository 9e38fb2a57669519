"""Turns each form of the questioning page into a command.

`ticked` has the values of the form's checkboxes.
"""

from collections.abc import Callable, Mapping

from hub.errors import NotFound, UserError
from hub.meeting.base import Command
from hub.meeting.questioning.office_holders import ListOfficeHolder, UnlistOfficeHolder
from hub.meeting.questioning.promises import RewordPromise, WithdrawPromise
from hub.meeting.questioning.question_groups import AdoptGroups, DropGroup, ProposeGroup
from hub.meeting.questioning.questions import EnterQuestion, SortQuestion
from hub.meeting.questioning.written_answers import DeferAnswer, DeliverQuestion, ReceiveAnswer
from hub.meeting.state.question_state import InWriting
from office.kit.formats import to_iso_date

type Form = Mapping[str, str]
type Ticked = Mapping[str, list[str]]


def _list_holder(form: Form, ticked: Ticked) -> Command:
    return ListOfficeHolder(
        person=form.get("person", ""), office=form.get("office", ""), body=form.get("body", "")
    )


def _unlist_holder(form: Form, ticked: Ticked) -> Command:
    return UnlistOfficeHolder(person=form.get("person", ""))


def _propose_group(form: Form, ticked: Ticked) -> Command:
    respondents = tuple(ticked.get("respondents", []))
    item = form.get("item") or None
    return ProposeGroup(title=form.get("title", ""), respondents=respondents, item=item)


def _drop_group(form: Form, ticked: Ticked) -> Command:
    return DropGroup(group=form.get("group", ""), reason=form.get("reason", ""))


def _adopt_groups(form: Form, ticked: Ticked) -> Command:
    groups = tuple(ticked.get("groups", []))
    vote = form.get("vote") or None
    return AdoptGroups(groups=groups, vote=vote, decision=form.get("decision", ""))


def _enter_question(form: Form, ticked: Ticked) -> Command:
    names = ("person", "to", "topic", "text")
    return EnterQuestion(
        day=to_iso_date(form.get("day", "")), **{name: form.get(name, "") for name in names}
    )


def _sort_question(form: Form, ticked: Ticked) -> Command:
    return SortQuestion(question=form.get("question", ""), group=form.get("group") or None)


def _defer_answer(form: Form, ticked: Ticked) -> Command:
    try:
        reason = InWriting(form.get("why", ""))
    except ValueError:
        raise UserError("office.choice_wrong") from None
    return DeferAnswer(question=form.get("question", ""), why=reason)


def _deliver_question(form: Form, ticked: Ticked) -> Command:
    return DeliverQuestion(question=form.get("question", ""), day=to_iso_date(form.get("day", "")))


def _receive_answer(form: Form, ticked: Ticked) -> Command:
    document = form.get("document", "")
    return ReceiveAnswer(
        question=form.get("question", ""), day=to_iso_date(form.get("day", "")), document=document
    )


def _reword_promise(form: Form, ticked: Ticked) -> Command:
    names = ("promise", "text", "body", "due", "reason")
    return RewordPromise(**{name: form.get(name, "") for name in names})


def _withdraw_promise(form: Form, ticked: Ticked) -> Command:
    return WithdrawPromise(promise=form.get("promise", ""), reason=form.get("reason", ""))


ACTS: dict[str, Callable[[Form, Ticked], Command]] = {
    "holder": _list_holder,
    "unlist": _unlist_holder,
    "group": _propose_group,
    "drop": _drop_group,
    "adopt": _adopt_groups,
    "question": _enter_question,
    "sort": _sort_question,
    "defer": _defer_answer,
    "deliver": _deliver_question,
    "receive": _receive_answer,
    "reword": _reword_promise,
    "withdraw": _withdraw_promise,
}


def parse_command(action: str, form: Form, ticked: Ticked) -> Command:
    if action not in ACTS:
        raise NotFound
    return ACTS[action](form, ticked)
