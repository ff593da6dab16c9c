"""The relay never believes that a queue has handled an event which is still waiting."""

from hypothesis import given, settings
from hypothesis import strategies as st

from chassis.relay.consumer_progress import LAG_LOOKS, LOOK_SECONDS, QUIET_LOOKS, WORK_SECONDS, Handled, Mark, Waiting
from contracts.topology import ACKNOWLEDGE_SECONDS

NOTHING = Waiting()


def looks(handled, waiting, count, first=0):
    """Let the relay poll a queue `count` times. Each time, the same number of events waits, and one more event was
    published. Return the last position up to which the relay believes that events were handled."""
    mark = None
    for look in range(count):
        mark = handled.look(first + look, waiting) or mark
    return mark


def test_a_quiet_queue_has_handled_what_was_there_when_it_became_quiet():
    assert looks(Handled(), NOTHING, QUIET_LOOKS + 1) == Mark(0, 0)


def test_a_minute_is_not_long_enough_to_be_quiet():
    assert looks(Handled(), NOTHING, QUIET_LOOKS) is None


def test_anything_that_waits_anywhere_is_no_quiet():
    for waiting in (Waiting(ready=1), Waiting(in_hand=1), Waiting(retrying=1)):
        assert looks(Handled(), waiting, 3 * QUIET_LOOKS) is None


def test_a_dead_letter_that_nobody_looks_at_holds_nothing_up():
    forgotten = Waiting(dead=1)
    handled = Handled()
    assert looks(handled, forgotten, QUIET_LOOKS + 1) == Mark(0, 0)
    assert looks(handled, forgotten, 2 * QUIET_LOOKS, first=1000) == Mark(1000 + QUIET_LOOKS - 1, 0)


def test_a_dead_letter_that_is_put_back_stands_behind_younger_events():
    handled = Handled()
    looks(handled, Waiting(dead=1), QUIET_LOOKS + 1)
    assert looks(handled, Waiting(ready=5, in_hand=2), 2 * WORK_SECONDS // LOOK_SECONDS, first=1000) is None


def test_a_dead_letter_that_was_just_put_back_is_not_handled():
    """The broker's number of dead letters may be newer than that of the queue, which has the event again."""
    handled = Handled()
    looks(handled, Waiting(dead=1), QUIET_LOOKS + 1)
    assert handled.look(1000, NOTHING) is None
    assert looks(handled, Waiting(ready=1), 2 * QUIET_LOOKS, first=1000) is None


def test_an_event_that_a_program_may_still_have_is_not_handled():
    """The broker lets a consumer keep an event for hours, and may then deliver it once more."""
    handled = Handled()
    looks(handled, NOTHING, QUIET_LOOKS + 1)
    kept = 2 * ACKNOWLEDGE_SECONDS // LOOK_SECONDS
    assert looks(handled, Waiting(in_hand=1), kept, first=1000) is None


def test_a_queue_at_work_for_a_day_has_handled_all_but_the_waiting_of_a_day_ago():
    handled = Handled()
    looks(handled, NOTHING, QUIET_LOOKS + 1)
    day = WORK_SECONDS // LOOK_SECONDS
    mark = looks(handled, Waiting(ready=40, in_hand=2), day + LAG_LOOKS + 1, first=1000)
    assert mark is not None
    assert mark.except_last == 42
    assert mark.position <= 1000 + LAG_LOOKS


def test_work_in_which_something_was_tried_again_tells_nothing():
    handled = Handled()
    looks(handled, NOTHING, QUIET_LOOKS + 1)
    handled.look(500, Waiting(retrying=1))
    assert looks(handled, Waiting(ready=5, in_hand=2), 2 * WORK_SECONDS // LOOK_SECONDS, first=1000) is None


def test_a_backlog_that_nobody_works_at_is_not_handled_by_waiting():
    handled = Handled()
    looks(handled, NOTHING, QUIET_LOOKS + 1)
    assert looks(handled, Waiting(ready=10), 3 * WORK_SECONDS // LOOK_SECONDS, first=1000) is None


@settings(max_examples=60)
@given(st.lists(st.tuples(st.integers(0, 3), st.integers(0, 8)), min_size=40, max_size=400), st.integers(1, 3))
def test_counting_back_from_a_mark_finds_every_event_that_waits(steps, lag):
    """A queue in order gets and handles random numbers of events. The relay gets the numbers that the broker had `lag`
    polls ago."""
    published = handled_up_to = 0
    seen, handled, mark = [], Handled(), None
    for new, done in steps:
        published += new
        in_hand = 1 if handled_up_to < published else 0
        seen.append(Waiting(ready=max(published - handled_up_to - in_hand, 0), in_hand=in_hand))
        before = published
        handled_up_to = min(published, handled_up_to + done)
        mark = handled.look(before, seen[max(0, len(seen) - lag)]) or mark
        if mark is not None:
            assert mark.position - mark.except_last <= handled_up_to
