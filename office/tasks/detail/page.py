"""The page of a task."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from hub.auth import accounts
from hub.catalogue import text
from hub.meeting.base import HUB_ACTOR
from office.kit.files.evidence import PICTURES
from office.kit.rendering import show
from office.kit.rights import actor_of, may
from office.tasks import records
from office.tasks.detail import origin, rules
from office.tasks.detail.deciding import just_taken
from office.tasks.detail.steps import asked_for
from office.tasks.detail.story import story
from office.tasks.doing.evidence import LETTERS, evidence_of
from office.tasks.doing.reaching import reach_of
from office.tasks.escalation.steps import ladder_of
from office.tasks.links import body_link, list_link
from office.tasks.reminders.absence import warning
from office.tasks.reminders.record import reminders_of
from office.tasks.rights import DECIDE, DECIDE_REFERRED, given_to
from office.tasks.rules import OPEN, UNDECIDED, ReportState
from office.tasks.tables import extensions, reports, tasks

if TYPE_CHECKING:
    from sqlalchemy import Connection, RowMapping
    from starlette.responses import Response

    from hub.web.asking import Ask


def one(ask: Ask) -> Response:
    language, person, done = ask.here.language, ask.session.person, ask.query.get("done", "")
    names = accounts.names(ask.site.doors) | {HUB_ACTOR: text(language, "parts.the_system")}
    with ask.site.office.connect() as connection:
        task = asked_for(connection, ask)
        own = select(tasks.c.id).where(tasks.c.id == task["id"], given_to(actor_of(ask)))
        values = _decisions(connection, ask, task) | {
            "helping": [it["body"] for it in records.helpers_of(connection, task["id"])],
            "strands": origin.strands(connection, task, language),
            "story": list(story(connection, task["id"], names, language)),
            "taken": just_taken(connection, done, person, task["id"]),
            "ladder": (ladder := ladder_of(connection, task, ask.today)),
            "urging": ladder.next,
            "away": warning(connection, language, task["unit"], task["person"], task["due"]),
            "reach": reach_of(connection, task, ask.now),
            "reminders": reminders_of(connection, task["id"], ask.today),
            "works": connection.scalar(own) is not None,
        }
    values |= {"task": task, "is_open": task["status"] in OPEN, "today": ask.today, "names": names}
    values |= {"heard": origin.in_the_record(task), "done": done, "undone": "undone" in ask.query}
    values |= {"body_link": body_link, "list_link": list_link, "pictures": PICTURES}
    return show(ask, "detail/task.html", 200, **values)


def _decisions(connection: Connection, ask: Ask, task: RowMapping) -> dict[str, Any]:
    sent = select(reports).filter_by(task=task["id"]).where(reports.c.state != ReportState.DRAFT)
    asked = select(extensions).filter_by(task=task["id"]).order_by(extensions.c.id.desc())
    newest = sent.order_by(reports.c.day.desc(), reports.c.id.desc())
    told, requests = (connection.execute(it).mappings().all() for it in (newest, asked))
    request = next((it for it in requests if it["state"] in UNDECIDED), None)
    decides, leads = (may(actor_of(ask), it, task) for it in (DECIDE, DECIDE_REFERRED))
    rights = {"decides": decides, "leads": leads}
    offered = rules.extension_steps(request["state"], task["source"], **rights) if request else ()
    waiting = [it for it in reversed(told) if decides and _may_judge(it, ask.session.person)]
    return {
        "reports": told,
        "files": evidence_of(connection, [it["id"] for it in told]),
        "requests": requests,
        "letters": LETTERS.of(connection, [it["id"] for it in requests]),
        "request": request,
        "offered": offered,
        "redates": rules.may_redate(task, ask.today, asked=bool(requests)),
        "decides": decides,
        "waiting": waiting,
        "first": rules.comes_first(waiting, task["body"], extension=bool(offered)),
        "line": rules.life_line(task, request["asked_due"] if request else None, ask.today),
    }


def _may_judge(report: RowMapping, person: str) -> bool:
    own = report["owner"] == person and not report["on_paper"]
    return bool(report["state"] == ReportState.SENT and not own)
