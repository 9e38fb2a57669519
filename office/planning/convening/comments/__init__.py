"""Delegates' written comments on an item or a document, before it is taken up."""
