"""Shows, copies and corrects what is stored about one sender, and carries out their objection."""
