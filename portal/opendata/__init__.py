"""Everything public as files for programs, with their catalogue."""
