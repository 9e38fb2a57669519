"""Public comments on draft resolutions, the drafter's responses and their official summary.

A consultation invites the comments on one draft, part by part: an article, an annex or the whole.
The drafter is the unit that wrote the draft, and answers them.
"""
