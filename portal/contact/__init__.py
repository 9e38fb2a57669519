"""The contact page, "What do you want to tell us?", and the forms for petitions and complaints."""
