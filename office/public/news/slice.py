"""Registers the pages on which news and standing pages are written and approved."""

from office.kit.slice import Area, Entry, Page, Slice
from office.public.news import editor_views, views
from office.public.news.jobs import FOLLOW_SITTINGS, FORGET_PHOTOS
from office.public.news.markup import PHOTOS
from office.public.news.operations import on_made_secret
from office.public.news.permissions import APPROVERS, EDITORS
from office.public.news.queries import PATH
from office.public.news.today import today
from office.sessions.documents.hooks import MADE_SECRET

ONE = f"{PATH}/{{id}}"

# A long text exceeds the limit of ordinary forms, so its pages have that of uploads.
SLICE = Slice(
    pages=[
        Page(PATH, APPROVERS, get=views.index),
        Page(f"{PATH}/new", EDITORS, get=editor_views.new, post=editor_views.new, file=True),
        Page(f"{PATH}/ready", EDITORS, post=views.start_ready_page),
        Page(f"{PATH}/paste", EDITORS, post=editor_views.paste, file=True),
        Page(
            PHOTOS,
            EDITORS,
            post=editor_views.add_photo,
            file=True,
            refusing=editor_views.refuse_as_json,
        ),
        Page(f"{PHOTOS}/{{file}}.jpg", APPROVERS, get=editor_views.photo),
        Page(ONE, APPROVERS, get=views.preview),
        Page(f"{ONE}/edit", EDITORS, get=editor_views.edit, post=editor_views.edit, file=True),
        Page(f"{ONE}/submit", EDITORS, post=views.submit),
        Page(f"{ONE}/approve", APPROVERS, post=views.approve),
        Page(f"{ONE}/return", APPROVERS, post=views.send_back),
        Page(f"{ONE}/withdraw", APPROVERS, post=views.withdraw),
        Page(f"{ONE}/refill", EDITORS, post=views.refill),
        Page(f"{ONE}/delete", EDITORS, post=views.delete),
    ],
    entries=[
        Entry(Area.PORTAL, "news.title", PATH, order=2, keywords="news.keywords"),
        Entry(Area.PORTAL, "news.new_news", f"{PATH}/new", action=True),
    ],
    jobs=[FOLLOW_SITTINGS, FORGET_PHOTOS],
    today=today,
    hooks=[MADE_SECRET.implement(on_made_secret)],
    manual="news",
)
