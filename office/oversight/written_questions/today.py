"""To-dos for the delegate who has an answer, and for the Office. Tasks have their own."""

from collections.abc import Iterator
from functools import partial

from hub.catalogue import text
from hub.web.rendering import may_see
from hub.web.requests import PageRequest
from office.kit.today import Todo
from office.oversight.written_questions.agenda import NextMeeting, next_meetings, obsolete_items
from office.oversight.written_questions.queries import MAY_BE_UNANSWERED, find, keeps, visible
from office.oversight.written_questions.rules import PATH, Question, Stage
from office.oversight.written_questions.tables import answers, questions


def today(request: PageRequest) -> Iterator[Todo]:
    t = partial(text, request.user.language)
    in_time = answers.select().with_only_columns(answers.c.question)
    in_time = in_time.where(answers.c.object_by >= request.today)
    has_answer = (questions.c.stage == Stage.ANSWERED) & questions.c.id.in_(in_time)
    wanted = (questions.c.person == request.session.person) & (has_answer | MAY_BE_UNANSWERED)
    waiting: dict[str, list[Question]] = {}
    if is_keeper := may_see(request.site, request.user, PATH) and keeps(request):
        if obsolete := {question.id: question for question, _ in obsolete_items(request)}:
            waiting["remove"] = list(obsolete.values())
        wanted |= questions.c.stage.in_((Stage.SUBMITTED, Stage.OBJECTED, Stage.REFERRED))
        wanted |= MAY_BE_UNANSWERED
    found = find(request.db, visible(request), wanted)
    places = next_meetings(request, found)
    for question in found:
        is_unread = question.stage_on(request.today) in (Stage.ANSWERED, Stage.UNANSWERED)
        if is_unread and question.person == request.session.person:
            key = "refused" if question.refusal else "read"
            yield Todo(
                title=t(f"written_questions.todo_{key}", respondent=question.respondent),
                detail=question.topic,
                path=question.own_path,
                act=t("written_questions.read"),
                due=None if question.refusal else question.answers[-1].object_by,
            )
        if is_keeper and (work := _office_work(question, places.get(question.id))):
            waiting.setdefault(work, []).append(question)
    for work, group in waiting.items():
        yield Todo(
            title=t(f"written_questions.todo_{work}", count=len(group)),
            detail=", ".join(question.code for question in group[:5]),
            path=group[-1].path,
            act=t("questioning.see"),
            waiting=work == "meeting",
        )


def _office_work(question: Question, place: NextMeeting | None) -> str:
    """Return what the Office must do next with a question, or "" if nothing.

    "forward", "readdress", "rule" and "agenda" are its own work. "meeting" means waiting for one.
    """
    if question.stage == Stage.SUBMITTED:
        return "forward"
    if question.stage == Stage.UNANSWERED:
        return "readdress"
    if question.stage not in (Stage.OBJECTED, Stage.REFERRED):
        return ""
    if question.stage == Stage.OBJECTED and question.answers[-1].ruling:
        return "rule"
    if place and not place.listed:
        return "agenda"
    if question.stage == Stage.REFERRED:
        return ""
    return "rule" if place and place.begun else "meeting"
