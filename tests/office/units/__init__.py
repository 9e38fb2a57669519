"""Units, posts and deputies."""
