"""Holding bodies to account: supervision, questioning, conclusions, drafts due, and the figures.

- `centre`: the command centre and periodic reports
- `draft_board`: drafts that are due for a session
- `ledger`: promises and their verdicts; a matter from petition to result
- `legal_review`: reviewing other bodies' acts
- `proceedings`: the minutes and conclusions of a body's meeting
- `questioning_plan`: choosing the topics of questioning
- `supervision`: the yearly programme, its teams, visits and conclusions
- `written_questions`: questions that are answered in writing

It may import `kit`, `council`, `text`, `sessions`, `papers`, `planning`, `decisions` and
`casework`.
"""
