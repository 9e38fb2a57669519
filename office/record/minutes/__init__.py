"""The minutes: the draft beside the journal, changes by hand, signature and corrections."""
