"""Lists the issued conclusions of supervisions for the office's publishing page."""

from collections.abc import Iterator

from sqlalchemy import Connection

from office.oversight.ledger.supervisions import CONCLUDED, list_supervisions
from office.oversight.supervision.dossier import overseer_of
from office.public.publishing.conclusions.public import CONCLUSIONS, Conclusion
from office.public.publishing.editions import EditionDraft
from office.public.publishing.kinds import Kind, make_offers
from office.public.publishing.outcomes.work import build_public_tasks, files_of
from office.public.publishing.resolutions.drafts import public_key
from office.text.privacy.reporters import mask_personal_data


def drafts(connection: Connection) -> Iterator[Conclusion]:
    for supervision, resolution, tasks in list_supervisions(connection, CONCLUDED):
        # A conclusion has its number, day and fixed text once it is issued.
        assert supervision.notation is not None
        assert supervision.day is not None
        assert supervision.fixed is not None
        issued = resolution.issued if resolution else None
        yield Conclusion(
            key=str(supervision.id),
            notation=supervision.notation,
            day=supervision.day,
            title=mask_personal_data(supervision.title),
            overseer=overseer_of("vi", supervision),
            lines=tuple(map(mask_personal_data, supervision.fixed.splitlines())),
            resolution=public_key(connection, issued) if issued else "",
            tasks=build_public_tasks(connection, tasks),
        )


def draft_of(conclusion: Conclusion) -> EditionDraft:
    return EditionDraft(
        title=f"{conclusion.notation}: {conclusion.title}",
        day=conclusion.day,
        content=conclusion,
        files=files_of(conclusion.tasks),
    )


offers = make_offers(lambda connection, _: drafts(connection), draft_of)
KIND = Kind(CONCLUSIONS, "outcomes.conclusions", offers, "outcomes/conclusion.html")
