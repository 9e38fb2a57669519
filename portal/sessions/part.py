"""The addresses of sessions."""

from portal.kit.page import Page
from portal.sessions import files, questioning, views, vote

ONE = "/sessions/{session}"
SECONDS = 5

ROUTES = [
    Page("/sessions", views.index, cache=SECONDS),
    Page(ONE, views.show, cache=SECONDS),
    Page(f"{ONE}/documents", views.documents, cache=SECONDS),
    Page(f"{ONE}/documents.zip", files.all_documents),
    Page(f"{ONE}/documents/{{document}}", files.document),
    Page(f"{ONE}/minutes", views.minutes, cache=SECONDS),
    Page(f"{ONE}/speeches", views.speeches, cache=SECONDS),
    Page(f"{ONE}/speeches/{{speech}}", views.speech, cache=SECONDS),
    Page(f"{ONE}/speeches/{{speech}}.mp3", files.sound),
    Page(f"{ONE}/votes", views.votes, cache=SECONDS),
    Page(f"{ONE}/votes/{{vote}}", vote.page, cache=SECONDS),
    Page(f"{ONE}/questioning", questioning.page, cache=SECONDS),
]
