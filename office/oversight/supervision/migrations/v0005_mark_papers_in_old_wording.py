"""Mark the submitted plans and notices, whose subject and scope are now worded otherwise."""

from alembic import op

depends_on = ["paperwork/0004_mark_papers_in_old_wording"]


def upgrade() -> None:
    op.execute(
        "UPDATE paperwork_text SET old_wording = TRUE"
        " WHERE subject LIKE 'supervision:%' AND submitted_facts <> ''"
    )
