"""What was said and decided: minutes, resolutions, written ballots, the archive and the library.

- `library`: the texts of acts: import, force, search, checking a draft
- `opinions`: opinion forms, and decisions taken in writing
- `personnel`: what follows from an election or a relief from office
- `record`: minutes, resolutions, recordings, transcripts and the archive

It may import `kit`, `council`, `text`, `sessions`, `papers` and `planning`.
"""
