"""Record every withheld or erased edition in one table."""

from alembic import op

depends_on = [
    "record.minutes/0001_keep_minutes",
    "proceedings/0001_add_the_papers_of_meetings",
    "written_questions/0001_add_written_questions",
]


def upgrade() -> None:
    op.execute(
        """
        INSERT INTO paperwork_withheld (paper)
        SELECT id FROM outgoing_paper
        WHERE id NOT IN (SELECT paper FROM paperwork_withheld) AND (
            id IN (SELECT paper FROM minutes_edition WHERE withheld)
            OR id IN (SELECT paper FROM proceedings_edition WHERE withheld)
            OR subject IN (
                SELECT 'question-ruling:' || CAST(answer.id AS TEXT)
                FROM written_question_answer answer
                JOIN written_question question ON question.id = answer.question
                WHERE question.stage = 'erased'
            )
            OR title = '…' AND pdf IS NULL AND (
                subject LIKE 'resolution:%'
                OR subject LIKE 'extract:%'
                OR subject LIKE 'ratification:%'
            )
        )
        """
    )
