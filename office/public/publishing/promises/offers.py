"""Lists the promises made in answer to delegates for the office's publishing page."""

from office.public.publishing.editions import EditionDraft
from office.public.publishing.kinds import Kind, make_offers
from office.public.publishing.outcomes.work import files_of
from office.public.publishing.promises.drafts import drafts
from office.public.publishing.promises.shapes import PROMISES, PublishedPromise


def draft_of(promise: PublishedPromise) -> EditionDraft:
    return EditionDraft(
        title=f"{promise.body}: {promise.text}",
        day=promise.day,
        content=promise,
        files=files_of(promise.tasks),
    )


offers = make_offers(lambda connection, _: drafts(connection), draft_of)
KIND = Kind(PROMISES, "outcomes.promises", offers, "outcomes/promise.html")
