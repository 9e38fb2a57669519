"""The clerk's inbox of petitions, complaints and other letters that citizens send online."""
