"""The committee judges an answer, and the voters say whether it is done."""
