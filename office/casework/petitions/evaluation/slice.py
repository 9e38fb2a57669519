"""Registers the evaluation of answers and the question to the voters."""

from office.casework.petitions.evaluation import confirmation_views, correction_views, views
from office.casework.petitions.evaluation.permissions import ASKED, LISTEN
from office.casework.petitions.evaluation.today import count_to_confirm, count_to_evaluate, today
from office.casework.petitions.permissions import EVALUATE
from office.casework.petitions.store import PATH
from office.kit.slice import Area, Entry, Page, Slice

JUDGE, CONFIRM = f"{PATH}/{{id}}/evaluate", f"{PATH}/{{id}}/confirm"

SLICE = Slice(
    pages=[
        Page(views.PATH, EVALUATE.allowed, get=views.next_page, post=views.take_back),
        Page(JUDGE, EVALUATE.allowed, get=views.page, post=views.decide),
        Page(
            f"{PATH}/{{id}}/evaluate/files/{{file}}", EVALUATE.allowed, get=views.download_evidence
        ),
        Page(correction_views.PATH, EVALUATE.allowed, correction_views.page, correction_views.save),
        Page(confirmation_views.PATH, ASKED, get=confirmation_views.list_page),
        Page(CONFIRM, LISTEN, get=confirmation_views.page, post=confirmation_views.save_reply),
    ],
    entries=[
        Entry(
            Area.VOTERS,
            "evaluation.title",
            views.PATH,
            count=count_to_evaluate,
            pages=[JUDGE, correction_views.PATH],
            parent="/office/petitions",
        ),
        Entry(
            Area.VOTERS,
            "evaluation.asking",
            confirmation_views.PATH,
            count=count_to_confirm,
            pages=[CONFIRM],
            parent="/office/petitions",
        ),
    ],
    today=today,
    manual="petition-report",
)
