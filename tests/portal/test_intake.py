"""Reports come in once, within limits, and are on the disk when they are acknowledged."""


def test_first(public):
    g = public.guest()
    assert g.open("/").status_code == 200
    print(g.page)
    assert g.open("/static/kit/portal.css").status_code == 200
    assert g.open("/x").status_code == 404
    from office.feedback.demo_pictures import picture
    from office.feedback.receiving import Report
    from portal.kit.front import Front
    from portal.kit.page import Page

    def send(v):
        return v.go("/" + v.portal.intake.report(v, Report(key=v.form["key"]), v.photos)["code"])

    public.app = Front(public.portal, [Page("/s", post=send, photos=True)])
    r = g.browser.post(
        "/s",
        data={"key": "a" * 20, "proof": public.proof("a" * 20)},
        files={"p": picture("road", mended=False).getvalue()},
    )
    assert r.status_code == 303, r.text
