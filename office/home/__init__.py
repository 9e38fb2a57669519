"""Each user's first pages, which gather from all subjects: Today, My work and an item's brief.

- `item_briefs`: the brief of an agenda item
- `my_work`: a delegate's home page
- `today`: the office's first page

It may import `kit`, `council`, `text`, `sessions`, `papers`, `planning`, `decisions`, `casework`,
`oversight` and `public`.
"""
