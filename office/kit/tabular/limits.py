"""Limits on a file's size and the cost of reading it, as listed in docs/office/file-formats.md."""

MB = 2**20

FILE_LIMIT = 10 * MB
# Formatted empty rows count as inflated, but not as content.
INFLATED_LIMIT = 128 * MB
CONTENT_LIMIT = 24 * MB
PARTS_LIMIT = 2000
DEPTH_LIMIT = 256
# Counts each non-empty row up to its last filled cell.
CELLS_LIMIT = 4_000_000
MERGED_LIMIT = 500_000

SECONDS_LIMIT = 45
MEMORY_LIMIT = 1024 * MB
READERS_LIMIT = 2
WAIT_SECONDS_LIMIT = 10
