"""The relay never believes that a queue has handled an event which is still waiting."""

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from chassis.relay.consumer_progress import (
    LAG_POLLS,
    POLL_SECONDS,
    QUIET_POLLS,
    WORK_SECONDS,
    ConsumerProgress,
    QueueCounts,
    Watermark,
)
from onehall.contracts.topology import ACKNOWLEDGE_SECONDS

NOTHING = QueueCounts()


def poll(handled, waiting, count, first=0):
    """Let the relay poll a queue `count` times. Each time, the same number of events waits, and one more event was
    published. Return the last position up to which the relay believes that events were handled."""
    mark = None
    for index in range(count):
        mark = handled.observe(first + index, waiting) or mark
    return mark


def test_a_quiet_queue_has_handled_what_was_there_when_it_became_quiet():
    assert poll(ConsumerProgress(), NOTHING, QUIET_POLLS + 1) == Watermark(0, 0)


def test_a_minute_is_not_long_enough_to_be_quiet():
    assert poll(ConsumerProgress(), NOTHING, QUIET_POLLS) is None


def test_queue_with_ready_unacked_or_retrying_events_is_not_quiet():
    for waiting in (QueueCounts(ready=1), QueueCounts(unacked=1), QueueCounts(retrying=1)):
        assert poll(ConsumerProgress(), waiting, 3 * QUIET_POLLS) is None


def test_unattended_dead_letter_does_not_block_progress():
    forgotten = QueueCounts(dead=1)
    handled = ConsumerProgress()
    assert poll(handled, forgotten, QUIET_POLLS + 1) == Watermark(0, 0)
    assert poll(handled, forgotten, 2 * QUIET_POLLS, first=1000) == Watermark(1000 + QUIET_POLLS - 1, 0)


def test_requeued_dead_letter_behind_newer_events_blocks_progress():
    handled = ConsumerProgress()
    poll(handled, QueueCounts(dead=1), QUIET_POLLS + 1)
    assert poll(handled, QueueCounts(ready=5, unacked=2), 2 * WORK_SECONDS // POLL_SECONDS, first=1000) is None


def test_just_requeued_dead_letter_is_not_handled():
    """The broker's number of dead letters may be newer than that of the queue, which has the event again."""
    handled = ConsumerProgress()
    poll(handled, QueueCounts(dead=1), QUIET_POLLS + 1)
    assert handled.observe(1000, NOTHING) is None
    assert poll(handled, QueueCounts(ready=1), 2 * QUIET_POLLS, first=1000) is None


def test_unacknowledged_event_is_not_handled():
    """The broker lets a consumer keep an event for hours, and may then deliver it once more."""
    handled = ConsumerProgress()
    poll(handled, NOTHING, QUIET_POLLS + 1)
    kept = 2 * ACKNOWLEDGE_SECONDS // POLL_SECONDS
    assert poll(handled, QueueCounts(unacked=1), kept, first=1000) is None


def test_queue_busy_for_a_day_has_handled_all_but_the_backlog_of_a_day_ago():
    handled = ConsumerProgress()
    poll(handled, NOTHING, QUIET_POLLS + 1)
    day = WORK_SECONDS // POLL_SECONDS
    mark = poll(handled, QueueCounts(ready=40, unacked=2), day + LAG_POLLS + 1, first=1000)
    assert mark is not None
    assert mark.except_last == 42
    assert mark.position <= 1000 + LAG_POLLS


def test_busy_period_with_a_retry_yields_no_progress():
    handled = ConsumerProgress()
    poll(handled, NOTHING, QUIET_POLLS + 1)
    handled.observe(500, QueueCounts(retrying=1))
    assert poll(handled, QueueCounts(ready=5, unacked=2), 2 * WORK_SECONDS // POLL_SECONDS, first=1000) is None


def test_backlog_without_a_consumer_never_counts_as_handled():
    handled = ConsumerProgress()
    poll(handled, NOTHING, QUIET_POLLS + 1)
    assert poll(handled, QueueCounts(ready=10), 3 * WORK_SECONDS // POLL_SECONDS, first=1000) is None


@pytest.mark.slow
@settings(max_examples=60)
@given(st.lists(st.tuples(st.integers(0, 3), st.integers(0, 8)), min_size=40, max_size=400), st.integers(1, 3))
def test_counting_back_from_a_mark_finds_every_event_that_waits(steps, lag):
    """A queue in order gets and handles random numbers of events. The relay gets the numbers that the broker had `lag`
    polls ago."""
    published = handled_up_to = 0
    seen, handled, mark = [], ConsumerProgress(), None
    for new, done in steps:
        published += new
        in_hand = 1 if handled_up_to < published else 0
        seen.append(QueueCounts(ready=max(published - handled_up_to - in_hand, 0), unacked=in_hand))
        before = published
        handled_up_to = min(published, handled_up_to + done)
        mark = handled.observe(before, seen[max(0, len(seen) - lag)]) or mark
        if mark is not None:
            assert mark.position - mark.except_last <= handled_up_to
