"""The event consumer `Subscriber`, with which a department's client receives its events. It passes each event of a
queue to a function once, in the order of each case."""

from __future__ import annotations

import logging
import signal
import threading
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from itertools import count
from types import FrameType

from onehall.contracts.envelope import Envelope, UnreadableEvent
from onehall.departments.callbacks import NotSynchronous, call_to_completion, require_synchronous
from onehall.departments.credentials import ClientCredentials
from onehall.departments.dedupe import DEAD, Dedupe, MemoryDedupe, part_of
from onehall.departments.feed import Delivery, Feed
from onehall.departments.outages import is_outage, reason_of

# departments configure their logging by this released name
_LOG = logging.getLogger("departments.subscriber")
_SIGNALS = (signal.SIGTERM, signal.SIGINT)

Handler = Callable[[Envelope], None]


class Subscriber:
    """Reads the events of one queue, and passes each one to a function, the handler. Only one subscriber at a time gets
    events from a queue. A second one has to wait until the first one has ended.

    `run(handler)` calls the handler in the calling thread, one event at a time, and acknowledges each event afterwards.
    The connection to the broker has its own thread, so it stays open however long a handler takes. If it is lost, the
    subscriber connects again.

    If a handler raises an error, the event is retried after each of the backoff delays in `retry_seconds` (the last one
    repeats). Later events wait, so the order of a case is kept. After `tries` attempts the event goes to the
    dead-letter queue, and the next one is handled. With `tries=None` the subscriber retries for ever. A message that is
    not an event goes to the dead-letter queue at once.

    Some errors are not caused by the event: a dependency of the handler is down. These are `TryLater`, the error of a
    full disk, and errors that were raised from them. After such an error the event waits for the same delays, but the
    attempt does not count.

    With `credentials` the subscriber signs in with access tokens and renews them in time, so `amqp_uri` must not
    contain an account.

    With `skip_own`, events that this client has caused itself are acknowledged without calling the handler. So a system
    that works on cases does not react to its own actions. In a replay the handler still gets them, because whoever asks
    for a replay has lost data.

    After SIGTERM or SIGINT the handler finishes, its event is acknowledged, and `run` returns. A second signal ends the
    process at once.
    """

    def __init__(
        self,
        amqp_uri: str,
        queue: str,
        dedupe: Dedupe | None = None,
        prefetch: int = 50,
        tries: int | None = 5,
        retry_seconds: Sequence[float] = (1, 5, 15, 60),
        *,
        credentials: ClientCredentials | None = None,
        skip_own: bool = False,
    ) -> None:
        if skip_own and credentials is None:
            raise ValueError("skip_own needs credentials: they say who this program is")
        self._skipped_client = credentials.client_id if skip_own and credentials else None
        self._feed = Feed(amqp_uri, queue, prefetch, credentials)
        self._queue = queue
        self._advice = _advise_on_rejected(queue)
        self._dedupe = MemoryDedupe() if dedupe is None else dedupe
        self._max_attempts = tries
        self._retry_seconds = retry_seconds
        self._stopping = threading.Event()
        self._last_logged = ""
        """The reason for waiting that was logged last, so that it is not logged again."""
        self.replay: str | None = None
        """While the handler runs: the id of the replay to which its event belongs, or None. A replay sends past events
        again, because the department has asked for it."""

    def run(self, handler: Handler) -> None:
        """Pass events to the handler until `stop` is called or a signal arrives. Raises `BusError` if the queue cannot
        be read at the start. Call this only once.

        Raises `TypeError` if the handler or a method of the `Dedupe` is asynchronous or a generator. The events then
        stay in the queue.
        """
        require_synchronous(handler, "the handler")
        for method in ("contains", "add", "for_queue"):
            if function := getattr(self._dedupe, method, None):
                require_synchronous(function, f"dedupe.{method}")
        self._dedupe = part_of(self._dedupe, self._queue)
        self._feed.open()
        _LOG.info("reading %s", self._queue)
        try:
            with _signals(self.stop):
                while not self._stopping.is_set():
                    delivery = self._feed.get()
                    if delivery is not None and delivery.is_current and not self._stopping.is_set():
                        self._take(delivery, handler)
        finally:
            self._feed.close()

    def stop(self) -> None:
        """Make `run` return. If a handler is running, it finishes first, and its event is acknowledged. Any thread, a
        signal handler, or the handler itself may call this."""
        self._stopping.set()
        self._feed.wake()

    def _take(self, delivery: Delivery, handler: Handler) -> None:
        try:
            envelope = Envelope.from_json(delivery.body)
        except UnreadableEvent as error:
            _LOG.error("an event cannot be read (%s) and was given up; %s", error, self._advice)
            self._feed.reject(delivery)
            return
        if self._is_own(envelope) and delivery.replay is None:
            self._feed.acknowledge(delivery)
            return
        key = envelope.id if delivery.replay is None else f"{delivery.replay}/{envelope.id}"
        is_handled = self._retry_during_outage(envelope, lambda: self._is_handled(envelope, key))
        if is_handled is None:
            # the subscriber was stopped during an outage, so the broker delivers the event again
            return
        if is_handled:
            self._feed.acknowledge(delivery)
            return
        self.replay = delivery.replay
        self._handle(delivery, envelope, key, handler)

    def _is_own(self, envelope: Envelope) -> bool:
        return self._skipped_client is not None and envelope.program == self._skipped_client

    def _handle(self, delivery: Delivery, envelope: Envelope, key: str, handler: Handler) -> None:
        """Call the handler until it succeeds, or the event is given up."""
        failures = 0
        outages = 0
        while (error := _call_handler(handler, envelope)) is not None:
            if is_outage(error):
                outages += 1
                self._log_outage(error, envelope)
                pause = self._backoff_after(outages)
            else:
                failures += 1
                self._log_failure(error, envelope, failures)
                if failures == self._max_attempts:
                    self._give_up(delivery, envelope)
                    return
                pause = self._backoff_after(failures)
            # return without acknowledging the event if the subscriber was stopped or the connection was lost. The
            # broker then delivers the event again
            if self._stopping.wait(pause) or not delivery.is_current:
                return
        self._finish(delivery, envelope, key)

    def _finish(self, delivery: Delivery, envelope: Envelope, key: str) -> None:
        """Record that the event was handled, and acknowledge it even if the subscriber is stopped before that works."""
        self._retry_during_outage(envelope, lambda: self._record_handled(envelope, key))
        self._last_logged = ""
        self._feed.acknowledge(delivery)

    def _give_up(self, delivery: Delivery, envelope: Envelope) -> None:
        _LOG.error("gave up the event %s %s of %s; %s", envelope.type, envelope.id, envelope.subject, self._advice)
        self._feed.reject(delivery)

    def _is_handled(self, envelope: Envelope, key: str) -> bool:
        # a department's own `Dedupe` may return anything, also None, but for the caller None means that the subscriber
        # was stopped
        return bool(call_to_completion("dedupe.contains", self._dedupe.contains, envelope.source, key))

    def _record_handled(self, envelope: Envelope, key: str) -> None:
        call_to_completion("dedupe.add", self._dedupe.add, envelope.source, key)

    def _retry_during_outage[ResultT](self, envelope: Envelope, call: Callable[[], ResultT]) -> ResultT | None:
        """Call a function that reads or writes the record of handled events, and return its result.

        If the record's database or disk does not work, wait and call the function again until it does. Return None if
        the subscriber is stopped before that.
        """
        for waits in count(1):
            try:
                result = call()
            except Exception as error:
                if not is_outage(error):
                    raise
                self._log_outage(error, envelope)
            else:
                return result
            if self._stopping.wait(self._backoff_after(waits)):
                break
        return None

    def _backoff_after(self, attempts: int) -> float:
        """Return how long to wait after this number of failed attempts."""
        return self._retry_seconds[min(attempts, len(self._retry_seconds)) - 1]

    def _log_failure(self, error: Exception, envelope: Envelope, attempt: int) -> None:
        self._last_logged = ""
        _LOG.error("%s %s: attempt %d failed", envelope.type, envelope.id, attempt, exc_info=error)

    def _log_outage(self, outage: Exception, envelope: Envelope) -> None:
        """Log why an event has to wait. The same reason is not logged twice in a row."""
        if (reason := reason_of(outage)) != self._last_logged:
            self._last_logged = reason
            _LOG.warning("%s; the event waits until this is over: %s %s", reason, envelope.type, envelope.id)


def _call_handler(handler: Handler, envelope: Envelope) -> Exception | None:
    """Return the error that the handler raises, if a retry may help. Return None if the handler succeeds."""
    try:
        call_to_completion("the handler", handler, envelope)
    except NotSynchronous:
        raise
    except Exception as error:
        return error
    return None


def _advise_on_rejected(queue: str) -> str:
    """Return what the log says about an event of this queue that was given up."""
    if queue.endswith(DEAD):
        # a dead-letter queue has no dead-letter queue of its own
        return "it is lost"
    subscription = queue.rpartition(".")[2]
    return f"see `onehall-dead list --subscription {subscription}`"


@contextmanager
def _signals(stop: Callable[[], None]) -> Iterator[None]:
    """While this context is open, the first SIGTERM or SIGINT calls `stop`, and the second one ends the process.

    This only works in the main thread, because Python lets no other thread set signal handlers. In another thread, the
    application must call `stop` itself.
    """
    if threading.current_thread() is not threading.main_thread():
        yield
        return

    def on_signal(_number: int, _frame: FrameType | None) -> None:
        restore()
        stop()

    previous = {number: signal.signal(number, on_signal) for number in _SIGNALS}

    def restore() -> None:
        for number, action in previous.items():
            signal.signal(number, action)

    try:
        yield
    finally:
        restore()
