"""Tasks seen together: table, board, calendar and the record of one body."""
