"""The exchange of documents with other bodies."""
