"""News articles and standing pages of the portal, from draft to approval and publication.

A standing page is a permanent one, and a ready page is one that is drafted from the office's data.
Approving the editable working copy of either, or of an article, stores an edition.
"""
