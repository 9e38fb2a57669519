"""Lists the voters' petitions for the office's publishing page."""

from office.public.publishing.editions import EditionDraft
from office.public.publishing.kinds import Kind, make_offers
from office.public.publishing.outcomes.work import files_of
from office.public.publishing.petitions.drafts import drafts
from office.public.publishing.petitions.shapes import PETITIONS, PublishedPetition


def draft_of(petition: PublishedPetition) -> EditionDraft:
    files = [
        *files_of(petition.tasks),
        *(proof.file for statement in petition.answers for proof in statement.proofs),
    ]
    return EditionDraft(
        title=f"{petition.key}: {petition.title}",
        day=petition.received,
        content=petition,
        files=files,
    )


offers = make_offers(lambda connection, _: drafts(connection), draft_of)
KIND = Kind(PETITIONS, "outcomes.petitions", offers, "outcomes/petition.html")
