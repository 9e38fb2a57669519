"""When too many councils are awake, the one that was used longest ago makes room."""

from dataclasses import dataclass

from nghitruong.province.activation import ServicePool


@dataclass(eq=False)
class Running:
    used_at: int
    stoppable: bool = True
    stopped: bool = False

    def may_be_stopped(self):
        return self.stoppable

    def last_used(self):
        return self.used_at

    def stop(self):
        self.stopped = True


def stopped_among(services, max_awake):
    pool = ServicePool(max_awake, 1)
    pool.awake.update(services)
    pool.make_room()
    return [service.used_at for service in services if service.stopped]


def test_the_least_used_goes_but_never_a_sitting():
    assert stopped_among([Running(1, stoppable=False), Running(3), Running(2)], 3) == [2]
    assert stopped_among([Running(1, stoppable=False)], 1) == []
    assert stopped_among([Running(1), Running(2)], 3) == []
