"""Vietnamese names, places and phrases that people make passwords of, without marks or spaces."""

_FAMILY_NAMES = """
    nguyen tran le pham hoang huynh phan vu vo dang bui do ho ngo duong ly dinh doan trinh truong
    lam mai dao cao ha luu luong ta thai chau to phung vuong quach ton trieu nong la lai kieu tang
"""
_MIDDLE_AND_GIVEN_NAMES = """
    thi van an anh bac bach bao bich binh cam canh chi chien chinh chung cong cuc cuong dai dat
    diem diep dieu dong duc dung duy duyen gia giang hai han hang hanh hao hau hien hiep hieu hoa
    hoai hoan hong hue hung huong huu huy huyen khai khang khanh khiem khoa khoi kien kiet kim lan
    lap liem lien linh loan loc loi long luan manh minh my nam nga ngan nghia ngoc nguyet nhan nhat
    nhi nhu nhung ninh oanh phat phi phong phu phuc phuoc phuong quan quang quoc quy quyen quyet
    quynh sang sinh son tai tam tan thach tham thang thanh thao the thien thinh tho thom thong thu
    thuan thuc thuong thuy tien tin tinh toan tra tram trang tri trong truc trung tu tuan tung
    tuong tuyen tuyet uyen vi viet vinh vy xuan yen
"""
# The 63 provinces and cities until 2025, which include today's 34, and other well-known places.
_PLACES = """
    angiang baria vungtau bacgiang backan baclieu bacninh bentre binhdinh binhduong binhphuoc
    binhthuan camau cantho caobang danang daklak daknong dienbien dongnai dongthap gialai hagiang
    hanam hanoi hatinh haiduong haiphong haugiang hoabinh hochiminh hungyen khanhhoa kiengiang
    kontum laichau lamdong langson laocai longan namdinh nghean ninhbinh ninhthuan phutho phuyen
    quangbinh quangnam quangngai quangninh quangtri soctrang sonla tayninh thaibinh thainguyen
    thanhhoa thuathienhue tiengiang travinh tuyenquang vinhlong vinhphuc yenbai
    saigon hcm tphcm tp thanhpho thudo thanglong hatay dalat nhatrang halong hoian sapa phuquoc
    quynhon bienhoa buonmathuot pleiku phanthiet thuduc truongsa hoangsa mekong vn xa
"""
_PHRASES = "anhyeuem emyeuanh yeuem yeuanh yeu toiyeu khongbiet khongco xinchao giadinh hanhphuc"

FAMILY_NAMES = frozenset(_FAMILY_NAMES.split())
WORDS = frozenset(f"{_FAMILY_NAMES} {_MIDDLE_AND_GIVEN_NAMES} {_PLACES} {_PHRASES}".split())
