"""Queue the stored denunciations and moved letters for sealing, which needs the key."""

from alembic import op

depends_on = ["letters/0006_seal_earlier_forms", "screening/0001_link_letters"]

# The summary of these letters began as a copy of the citizen's words.
MOVED = """(
    SELECT letter FROM letter_from_petition
    UNION SELECT letter FROM feedback_letter
    UNION SELECT letter FROM inbox_item WHERE letter IS NOT NULL AND kind <> 'denunciation'
)"""


def upgrade() -> None:
    op.execute(
        f"""
        INSERT INTO letter_to_seal (id, has_summary, upgraded)
        SELECT letter.id, letter.id NOT IN {MOVED}, TRUE
        FROM letter JOIN letter_writer ON letter_writer.id = letter.writer
        WHERE letter_writer.protected OR letter.id IN {MOVED}
        """
    )
