"""Letters that transfer petitions to the bodies that answer them, and letters that urge."""
