"""Citizens' letters: the council guides, transfers and monitors them, and never decides one."""
