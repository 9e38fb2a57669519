"""Add refusals, and delete the notices of answers that were taken back."""

from alembic import op


def upgrade() -> None:
    # SQLite adds a foreign key only together with its column.
    op.execute(
        "ALTER TABLE written_question_answer ADD COLUMN task INTEGER"
        " CONSTRAINT fk_written_question_answer_task REFERENCES task (id)"
    )
    op.execute(
        """
        DELETE FROM notice WHERE key = 'written_questions.notice_answered' AND link IN (
            SELECT '/my/questions/' || COALESCE(
                CAST(asked.session AS TEXT) || '-' || asked.journal_id, CAST(asked.id AS TEXT)
            )
            FROM written_question asked
            WHERE asked.stage = 'owed' OR asked.id IN (
                SELECT answer.question FROM written_question_answer answer
                JOIN task_report report ON report.id = answer.report
                JOIN task ON task.id = report.task
                WHERE task.status <> 'done' AND answer.ruling = ''
            )
        )
        """
    )
