"""What a session leaves behind: minutes, annexes, resolutions, transcripts and the archive.

All are made from an `Account`: the verified journal, reduced to what its readers may know. The open
part of the record leaves out what happened behind closed doors, and the whole part includes it.
"""
