"""The page of one case. The reporter's words are for the centre's staff alone."""

from typing import Any

from sqlalchemy import select
from starlette.responses import Response

from hub.auth import accounts
from hub.web.requests import PageRequest
from office.casework.feedback import store
from office.casework.feedback.permissions import READ, SCREEN
from office.casework.feedback.photos.storage import photos_of
from office.casework.feedback.rules import AnswerState
from office.casework.feedback.screening import action_views, actions, queue_views
from office.casework.feedback.screening.conditions import NEEDS
from office.casework.feedback.screening.duplicates import find_duplicates
from office.casework.feedback.screening.merge_steps import merge_steps
from office.casework.feedback.screening.queries import ReporterTexts, get_permitted_case, preview_of
from office.casework.feedback.screening.to_petition import petition_of
from office.casework.feedback.tables import CaseAnswer, FeedbackCase, answers, cases
from office.kit.database.records import fetch_all
from office.kit.hooks import Slot
from office.kit.registry import load_sections
from office.kit.rendering import render
from office.kit.rights import actor_of, may

MOST_MERGED = 50


def detail_page(request: PageRequest) -> Response:
    case = get_permitted_case(request.db, request, READ)
    sent_answers = select(answers).filter_by(feedback=case.id).order_by(answers.c.id)
    sent_answers = sent_answers.where(answers.c.state != AnswerState.DRAFT)
    story = store.list_steps(request.db, case.id) + merge_steps(request.db, case.id)
    values = {
        "steps": sorted(story, key=lambda step: step.id),
        "photos": photos_of(request.db, case.id),
        "answers": fetch_all(request.db, CaseAnswer, sent_answers),
        "main": store.main_case(request.db, case),
        "merged": store.list_merged(request.db, case.id)[:MOST_MERGED],
        "staff": may(actor_of(request), SCREEN, case) and _for_staff(request, case),
    }
    names = accounts.names(request.site.auth)
    return render(
        request, "screening/case.html", 200, case=case, today=request.today, names=names, **values
    )


def _for_staff(request: PageRequest, case: FeedbackCase) -> dict[str, Any]:
    needs = request.db.execute(select(*NEEDS.values()).where(cases.c.id == case.id)).one()
    reporter_texts = ReporterTexts(request.db, request, case.id)
    return {
        "voices": reporter_texts,
        "acts": actions.possible_actions(request.db, case),
        "needs": [name for name, holds in zip(NEEDS, needs, strict=True) if holds],
        "alike": find_duplicates(request, case, reporter_texts),
        "letter": actions.letter_of(request.db, case),
        "petition": petition_of(request.db, case),
        "sections": load_sections(request, Slot.CASE, f"case:{case.id}"),
        "preview": preview_of(request, case),
        "done": action_views.describe_done_action(request),
        "undone": "undone" in request.query,
        "seen": action_views.last_step_id(request.db, case),
        "left": queue_views.count_unscreened(request.db),
    }
