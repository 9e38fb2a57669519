"""Takes in uploaded files and archives, guesses what each file is, and lets the clerk decide."""
