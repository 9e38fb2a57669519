"""The addresses of sessions."""

from portal.kit.page import Page
from portal.sessions import files, pages, questioning, vote

ONE = "/sessions/{session}"
SECONDS = 5

ROUTES = [
    Page("/sessions", pages.every, cache=SECONDS),
    Page(ONE, pages.one, cache=SECONDS),
    Page(f"{ONE}/documents", pages.documents, cache=SECONDS),
    Page(f"{ONE}/documents.zip", files.all_documents),
    Page(f"{ONE}/documents/{{document}}", files.document),
    Page(f"{ONE}/minutes", pages.minutes, cache=SECONDS),
    Page(f"{ONE}/speeches", pages.speeches, cache=SECONDS),
    Page(f"{ONE}/speeches/{{speech}}", pages.speech, cache=SECONDS),
    Page(f"{ONE}/speeches/{{speech}}.mp3", files.sound),
    Page(f"{ONE}/votes", pages.votes, cache=SECONDS),
    Page(f"{ONE}/votes/{{vote}}", vote.page, cache=SECONDS),
    Page(f"{ONE}/questioning", questioning.page, cache=SECONDS),
]
