"""Registers the pages of citizens' letters."""

from office.kit.search.sources import OwnSearch, TableSearch
from office.kit.shortcuts import redirect_to
from office.kit.slice import Area, Entry, Page, Slice
from office.letters import (
    amending,
    annulment,
    detail_views,
    entry_views,
    from_petition,
    holdings,
    identity_views,
    lists,
    oversight,
    paper_views,
    papers,
    scans,
    slip,
    step_views,
    today,
)
from office.letters.importing.importer import IMPORTER
from office.letters.jobs import MASK_NAMES
from office.letters.mergers import merged
from office.letters.paper_privacy import mask_changed_papers
from office.letters.permissions import GRANT, KEEP, READ, REVIEW
from office.letters.sealing import OVERWRITE
from office.letters.store import PATH
from office.letters.tables import Letter, letters
from office.petitions.permissions import KEEP as KEEP_PETITIONS

READERS, KEEPERS, ONE = READ.allowed, KEEP.allowed, f"{PATH}/{{id}}"
FIGURES = f"{PATH}?show=figures"

SLICE = Slice(
    pages=[
        Page(PATH, READERS, lists.list_page, lists.save_view),
        lists.EXPORTER.page,
        *IMPORTER.pages,
        Page(f"{PATH}/figures", READERS, redirect_to(FIGURES)),
        Page(f"{PATH}/new", KEEPERS, entry_views.new, entry_views.new),
        Page(ONE, READERS, detail_views.page),
        Page(f"{ONE}/edit", KEEPERS, entry_views.edit, entry_views.edit),
        Page(f"{ONE}/signed", KEEPERS, post=entry_views.record_signature),
        Page(f"{ONE}/do", KEEPERS, step_views.step, step_views.step),
        Page(f"{ONE}/undo", KEEPERS, post=step_views.undo),
        Page(f"{ONE}/papers/{{step}}/{{format}}", READERS, paper_views.paper, paper_views.paper),
        Page(f"{ONE}/slip", KEEPERS, slip.page),
        Page(f"{ONE}/reissue", KEEPERS, slip.reissue, slip.reissue),
        Page(f"{ONE}/scans", KEEPERS, post=scans.add, file=True),
        Page(f"{ONE}/scans/{{scan}}", READERS, scans.send_or_remove, scans.send_or_remove),
        Page(f"{PATH}/writers/{{id}}", READERS, identity_views.look, identity_views.look),
        Page(
            f"{PATH}/writers/{{id}}/edit", KEEPERS, identity_views.correct, identity_views.correct
        ),
        Page(oversight.LOOKS, REVIEW.allowed, oversight.review),
        Page(f"{PATH}/permits", GRANT.allowed, post=oversight.grant),
        Page(
            "/office/petitions/{id}/letter",
            KEEP_PETITIONS.allowed,
            from_petition.to_letters,
            from_petition.to_letters,
        ),
    ],
    entries=[
        Entry(
            Area.VOTERS, "letters.title", PATH, today.waiting, order=4, keywords="letters.keywords"
        ),
        Entry(Area.VOTERS, "letters.form_new", f"{PATH}/new", action=True),
        Entry(Area.VOTERS, "letters.importing", f"{PATH}/import", action=True),
        Entry(Area.VOTERS, "letters.looks", oversight.LOOKS, action=True),
        Entry(Area.VOTERS, "letters.figures", FIGURES, parent=PATH, action=True),
    ],
    jobs=[lists.EXPORTER.job, IMPORTER.job, OVERWRITE, MASK_NAMES, annulment.RETURN_MISSED],
    search=[
        TableSearch(
            "letters.title", letters, lambda row: today.hit_of(Letter.from_row(row)), today.visible
        ),
        OwnSearch("letters.by_writer", today.by_writer, {}),
    ],
    today=today.today,
    papers={papers.SUBJECT: paper_views.load_draft},
    paper_page=detail_views.paper_page,
    manual="letters",
    merged=merged,
    changed=mask_changed_papers,
    before_signing=paper_views.check_numbering,
    issued=amending.issued,
    annulled=annulment.paper_voided,
    withdrawn=annulment.paper_voided,
    dependents=annulment.dependents,
    holdings=[holdings.HOLDING],
)
