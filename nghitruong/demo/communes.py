"""A made-up commune's petitions and its consent, beside a provincial council."""

from datetime import date, timedelta

from sqlalchemy import Engine

from db.engine import write
from hub.clock import localtime
from hub.settings import Settings
from nghitruong.demo.office.registers import CLERK
from office.casework.petitions import store
from office.casework.petitions.directory import Directory
from office.casework.petitions.passing.commune import pass_up
from office.casework.petitions.rules import Level, Source, State
from office.kit.changes import Change, change
from office.kit.council.profile import call_with_profile, current_profile
from office.kit.council.store import load_profile
from office.kit.jobs.queue import schedule
from office.kit.jobs.worker import Worker
from office.oversight.centre.sharing import operations as sharing
from office.oversight.centre.sharing.counting import count_totals
from office.papers.exchange.level_messages import TOTALS
from office.papers.exchange.outbox import wake
from office.papers.exchange.rounds import ROUND

DAY = timedelta(days=1)
# Each commune passes up another one, so that the province sees no duplicates.
FOR_THE_PROVINCE = (
    "Đường tỉnh đoạn qua {place} có nhiều ổ gà, mưa là ngập. Đề nghị tỉnh sửa trước mùa mưa.",
    "Bờ sông ở {place} sạt lở sát khu dân cư. Đề nghị tỉnh bố trí vốn làm kè.",
    "Học sinh {place} đi học trung học phổ thông xa 12 km. Đề nghị tỉnh mở tuyến xe buýt.",
    "Nước máy ở {place} yếu và đục vào mùa khô. Đề nghị tỉnh nâng cấp nhà máy nước.",
    "Hồ thủy lợi cấp nước cho {place} bị bồi lắng. Đề nghị tỉnh cho nạo vét lòng hồ.",
)
WAITING = (
    "Đèn chiếu sáng đường vào chợ hỏng đã hai tháng. Đề nghị thay bóng.",
    "Cầu trên đường tỉnh đã yếu, xe tải vẫn qua lại. Đề nghị kiểm định và cắm biển tải trọng.",
)
OVERDUE = "Rác ở điểm tập kết cạnh trường tiểu học để nhiều ngày. Đề nghị thu gom hằng ngày."


def add_commune_data(office: Engine, settings: Settings, now: int, *, share: bool) -> None:
    """The exchange's list must name the commune and its province. The packages leave at once."""
    _make_round(office, settings, now)  # reads the list
    call_with_profile(load_profile(office), _add_data, office, settings, now, share)
    _make_round(office, settings, now)


def _make_round(office: Engine, settings: Settings, now: int) -> None:
    with write(office) as connection:
        schedule(connection, [ROUND], now)
        wake(connection)
    Worker(office, settings, [ROUND]).run_due()


def _add_data(office: Engine, settings: Settings, now: int, share: bool) -> None:
    today, place = localtime(now).date(), current_profile().territory
    own_id = settings.exchange_organ_id
    words = FOR_THE_PROVINCE[ord(own_id[-1]) % len(FOR_THE_PROVINCE)].format(place=place)
    with change(office, CLERK, now) as tx:
        late = _add_petition(tx, OVERDUE, today - 50 * DAY)
        store.move(tx, late, State.CLASSIFIED, level=Level.COMMUNE, body=f"UBND {place}")
        store.move(tx, late, State.SENT, sent_on=today - 45 * DAY, due=today - 5 * DAY)
        pass_up(tx, own_id, _add_petition(tx, words, today - 3 * DAY), words, place)
        for waiting in WAITING:
            _add_petition(tx, waiting, today)
    if share:
        counted = count_totals(office, settings, today)
        with change(office, CLERK, now) as tx:
            sharing.share(tx, own_id, TOTALS, counted)


def _add_petition(tx: Change, words: str, day: date) -> int:
    place = Directory(tx.connection).place(current_profile().territory, day)
    return store.add(tx, text=words, received=day, source=Source.COUNTER, **place)
