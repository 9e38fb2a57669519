"""Plants a mark in every free text, and looks for the marks in all that leaves by default."""
