"""Before and after a session's questioning: choosing its topics, and drafting its resolution."""
