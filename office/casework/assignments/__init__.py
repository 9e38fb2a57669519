"""What petitions, tasks and feedback share: a body owes an answer by a date."""
