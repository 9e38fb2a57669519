"""Each user's first pages, which gather from all subjects: Today, My work and an item's brief.

It may import `kit`, `council`, `text`, `sessions`, `papers`, `planning`, `decisions`, `casework`,
`oversight` and `public`.
"""
