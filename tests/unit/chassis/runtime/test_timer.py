"""A timer whose method has more to do does not leave it until its next time."""

from typing import Any

from chassis.runtime.timer import Timer


class Waits:
    """Stands for the event on which a timer waits. It notes how long, and ends the timer when there are no more results
    of its method."""

    def __init__(self, timer: Timer, answers: list[Any]) -> None:
        self.timer, self.answers = timer, answers
        self.seconds: list[float] = []

    def wait(self, seconds: float) -> None:
        self.seconds.append(seconds)
        self.timer._is_stopping = not self.answers

    def clear(self) -> None:
        pass

    def spawn_worker(self, *_: Any, handle_result: Any) -> None:
        handle_result(None, self.answers.pop(0), None)


def test_it_runs_again_soon_while_there_is_more_to_do() -> None:
    timer = Timer(60)
    timer.container = timer._woken = waits = Waits(timer, [True, True, False, None])
    timer._run()
    assert waits.seconds[1:] == [5, 5, 60, 60]
