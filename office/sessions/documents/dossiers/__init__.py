"""The office's pages of a session's documents: from a filed draft to the delegates.

A dossier is the page of one agenda item's `Folder`. A view is a tab of the list of all folders.
"""
