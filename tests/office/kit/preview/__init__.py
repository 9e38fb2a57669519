"""The preview that every import shares."""
