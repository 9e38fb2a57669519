"""News articles and standing pages of the portal, from draft to approval and publication."""
