"""Written answers on "Việc hôm nay": waited for until they are due, then to be urged."""

from collections.abc import Iterator
from datetime import date
from functools import partial

from hub.catalogue import text
from hub.clock import hall_time
from hub.web.asking import Ask
from office.kit.today import Todo
from office.session.visiting import current


def today(ask: Ask) -> Iterator[Todo]:
    """Yield each answer that the current session is still owed."""
    found, say = current(ask), partial(text, ask.here.language)
    if found is None:
        return
    for question in found.meeting.questioning.questions.values():
        if question.answer and not (question.answer.received or question.withdrawn):
            due = date.fromisoformat(question.answer.due)
            in_time = due >= hall_time(ask.now).date()
            name = found.meeting.people[question.to].name
            yield Todo(
                title=say("questioning.owed" if in_time else "questioning.urge", name=name),
                detail=question.topic,
                path=f"{found.path}/questioning#sort",
                act=say("questioning.see"),
                due=due,
                waiting=in_time,
            )
