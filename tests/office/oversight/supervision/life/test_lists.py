"""The filter of the library's list."""

from office.oversight.supervision.life.lists import matching_keys
from tests.office.oversight.supervision.life.library_helpers import add
from tests.office.oversight.supervision.life.library_helpers import library as library


def test_numbers_and_abbreviations_are_found_as_people_type_them(library):
    own = add(library, "05/2021/NQ-HĐND", title="Hỗ trợ đóng bảo hiểm y tế")
    other = add(library, "15/2021/NQ-HĐND", title="Kế hoạch 5 năm về BHXH")
    amending = add(library, "07/2022/NQ-HĐND", title="Sửa đổi Nghị quyết số 5/2021/NQ-HĐND")
    wanted = {
        **dict.fromkeys(("5/2021", "5/2021/nq-hdnd", "NQ05-2021", "5 / NQ-HĐND"), (amending, own)),
        **dict.fromkeys(("BHYT", "Nghị quyết số 05/2021 bao hiem"), (own,)),
        "bảo hiểm xã hội": (other,),
        "5/2021/QĐ-UBND": (),
        "5/2022": (),
    }
    with library.change() as tx:
        found = {q: tuple(matching_keys(tx.connection, {"q": q}, library.today)) for q in wanted}
    assert found == wanted
