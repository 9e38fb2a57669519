"""The minutes: the draft beside the journal, manual edits, signature and corrections."""
