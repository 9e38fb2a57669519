"""Questions (chất vấn) answered in writing, from the forwarding letter to the ruling on them.

A letter forwards a delegate's question to the *respondent*. If the delegate objects to the answer,
the Standing Committee makes a *ruling*, which may *refer* it to a meeting.
"""
