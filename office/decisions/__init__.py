"""What was said and decided: minutes, resolutions, written ballots, the archive and the library.

It may import `kit`, `council`, `text`, `sessions`, `papers` and `planning`.
"""
