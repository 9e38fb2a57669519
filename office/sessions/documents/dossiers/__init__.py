"""The office's pages of a session's documents: from a filed draft to the delegates."""
