"""Public comments on draft resolutions, the drafter's responses and their official summary."""
