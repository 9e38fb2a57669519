"""What changes everybody's pages, so that it needs a pair of councils of its own."""

from tests.twins.case import CLERK, Case


class DeletedTerm(Case):
    takes_back = ("/office/roster/terms/{term}/delete",)

    def do(self):
        term = {"name": "XX", "years": "2031-2036", "first_day": self.day()}
        self.send(CLERK, "/office/roster/terms/new", **term)

    def take_back(self):
        term = self.query("SELECT max(id) FROM roster_term")
        self.send(CLERK, f"/office/roster/terms/{term}", "/delete")
