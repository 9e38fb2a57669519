"""The province's communes, with the days on which each had its name."""
