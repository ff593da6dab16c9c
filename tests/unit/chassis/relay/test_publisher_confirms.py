"""In whatever way the broker confirms messages, each one counts once, and never before a message that was published
earlier."""

from hypothesis import given
from hypothesis import strategies as st

from chassis.relay.publisher_confirms import Confirms


@given(st.data())
def test_each_message_is_confirmed_once_and_in_publishing_order(data):
    count = data.draw(st.integers(1, 40))
    confirms = Confirms()
    for item in range(1, count + 1):
        confirms.add(item)
    taken = []
    open_tags = set(range(1, count + 1))
    while open_tags:
        tag = data.draw(st.sampled_from(sorted(open_tags)))
        multiple = data.draw(st.booleans())
        open_tags -= {open_ for open_ in open_tags if open_ == tag or (multiple and open_ < tag)}
        taken += confirms.take(tag, multiple)
        assert taken == list(range(1, min(open_tags, default=count + 1)))
        assert confirms.items() == list(range(len(taken) + 1, count + 1))
    assert len(confirms) == 0


def test_out_of_order_confirm_waits_for_earlier_ones():
    """A step of a case may go to fewer queues than the step before it, and be confirmed earlier. It must still get the
    higher position."""
    confirms = Confirms()
    for item in ("submitted", "accepted"):
        confirms.add(item)
    assert confirms.take(2, multiple=False) == []
    assert confirms.take(1, multiple=False) == ["submitted", "accepted"]
