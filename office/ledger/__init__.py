"""The thread from a petition over question, promise and resolution to what the voters say."""
