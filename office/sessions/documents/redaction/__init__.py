"""Public copies of documents: blacked-out passages, signed files, and the check of old files."""
