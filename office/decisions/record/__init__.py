"""What a session leaves behind: minutes, annexes, resolutions, transcripts and the archive."""
