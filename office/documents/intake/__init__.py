"""Takes files in: uploads, archives, guesses at what each is, and the clerk's last word."""
