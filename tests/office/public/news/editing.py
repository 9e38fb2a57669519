"""What an editor does on the pages of news, and a text as Word puts it on the clipboard."""
# ruff: noqa: E501

import io

from lxml.html import fromstring
from PIL import ExifTags, Image

from hub.auth import accounts
from hub.auth.service import Door
from hub.meeting.people import Role
from tests.hub.auth.hall import THE_HUB

WORD = """<html xmlns:o="urn:schemas-microsoft-com:office:office"><head>
<meta http-equiv=Content-Type content="text/html; charset=windows-1252"><title>zztitle</title>
<!--[if gte mso 9]><xml><o:Author>zzauthor</o:Author></xml><![endif]-->
<style><!-- p.MsoNormal {margin:0} span.An {mso-style-name:An; display:none;} --></style>
</head><body lang=VI><!--StartFragment-->
<h1 style='color:red'>Kết quả<o:p></o:p></h1>
<p class=MsoNormal onclick="window.hacked=1">Đã <b>thông qua</b><span style='display:
none;mso-hide:all'>zzhidden</span><span class=An>zzstyled</span><span class=msoDel><del>zzdeleted</del></span><span
class=MsoCommentReference><a class=msocomanchor href="#_msocom_1">[zzmark]</a></span>
<a href="https://quochoi.vn/a?b=1&amp;c=2">nghị quyết</a> <a href="java&#9;script:window.hacked=1">này</a>.</p>
<p class=MsoNormal><o:p>&nbsp;</o:p></p>
<p style='mso-list:l0 level1 lfo1'><![if !supportLists]><span style='mso-list:Ignore'>1.<span>&nbsp;
</span></span><![endif]>Một</p>
<p style='mso-list:l0 level2 lfo1'><![if !supportLists]><span style='mso-list:Ignore'>o</span><![endif]>Nhỏ</p>
<p style='mso-list:l0 level1 lfo1'><![if !supportLists]><span style='mso-list:Ignore'>2.</span><![endif]>Hai</p>
<table class=MsoTableGrid border=1><tr><td colspan=2 style='width:90pt'><p>Vốn</p></td></tr>
<tr><td><p>2026</p></td><td><p>12 m<sup>2</sup></p></td></tr></table>
<p style='mso-list:l1 level2 lfo2'><span style='mso-list:Ignore'>đ)</span><span
style='font-family:Symbol'>£</span> 3</p>
<script>window.hacked=1</script><img src="file:///C:/clip_image001.png" onerror="window.hacked=1">
<svg onload="window.hacked=1"></svg><iframe srcdoc="<script>parent.hacked=1</script>"></iframe>
<div style='mso-element:comment-list'><p class=MsoCommentText>zzcomment</p></div>
<!--EndFragment--></body></html>"""


def camera_photo(colour="teal"):
    """Return a large JPEG that lies on its side and names its camera."""
    exif = Image.Exif()
    exif.update({ExifTags.Base.Model: "zzcamera", ExifTags.Base.Orientation: 6})
    Image.new("RGB", (1000, 1600), colour).save(jpeg := io.BytesIO(), "JPEG", exif=exif)
    return jpeg.getvalue()


def value(visitor, name):
    """Return the value of a field on the open page, or None."""
    return next(iter(fromstring(visitor.page).xpath(f"//*[@name='{name}']/@value")), None)


def colleague(house):
    new = accounts.NewAccount(person="lan", name="Phạm Thị Lan", standing=(Role.CLERK,))
    accounts.enrol(house.doors, [new], THE_HUB, house.now)
    house.roles["lan"] = frozenset({Role.CLERK})
    return house.signed_in("lan", Door.DESK)


def upload(editor, content):
    editor.open("/office/news/new")
    token, files = value(editor, "token"), {"file": ("a.jpg", content)}
    return editor.browser.post("/office/news/photos", data={"token": token}, files=files)


def figure(editor, colour="teal"):
    source = upload(editor, camera_photo(colour)).json()["result"]
    return (
        f'<figure><img src="{source}" alt="Hội trường"><figcaption>Khai mạc</figcaption></figure>'
    )


def write(editor, title="Kỳ họp thứ ba", body="<p>Nội dung.</p>", kind="news", **fields):
    """Return the path of the new article's preview."""
    editor.open(action := f"/office/news/new?kind={kind}")
    return editor.follow(editor.fill_in(action, title=title, body=body, **fields))


def edit(editor, path, **fields):
    editor.open(f"{path}/edit")
    editor.follow(editor.fill_in(f"{path}/edit", **fields))


def press(visitor, path, action, **fields):
    visitor.open(path)
    return visitor.fill_in(f"{path}/{action}", seen=value(visitor, "seen"), **fields)


def publish(editor, *args, **fields):
    """As the office's only editor."""
    path = write(editor, *args, **fields)
    assert press(editor, path, "approve").status_code == 303
    return path
