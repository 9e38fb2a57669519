"""The pages of the library's acts: status, text, relations, stages and tasks."""
