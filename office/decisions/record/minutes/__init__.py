"""The minutes: the draft beside the journal, manual edits, signature and corrections.

A correction is a separate paper that changes issued minutes. A layer is the set of edits that go
into one paper: the open minutes, the closed sittings' minutes, or one correction.
"""
