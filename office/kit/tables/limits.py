"""How much a file may hold and its reading may cost; docs/file-formats.md lists the same."""

MB = 2**20

FILE_LIMIT = 10 * MB
# Formatted empty rows count as inflated, but not as content.
INFLATED_LIMIT = 128 * MB
CONTENT_LIMIT = 24 * MB
PARTS_LIMIT = 2000
# Of each row that holds something, all cells up to its last filled one.
CELLS_LIMIT = 4_000_000
MERGED_LIMIT = 500_000

SECONDS_LIMIT = 45
MEMORY_LIMIT = 1024 * MB
READERS_LIMIT = 2
WAIT_SECONDS_LIMIT = 10
