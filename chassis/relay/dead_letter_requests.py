"""Carries out the requests of subscriptions' owners: it redrives dead letters (puts them back into the queue), drops
them, or sends one event.

It reads the dead letters in `<queue>.dead` only when somebody has asked for it. Those that were not chosen go back, and
the broker counts one more delivery for them. If the relay is killed between publishing and acknowledging, the event
comes twice, with the same id.
"""

from __future__ import annotations

import logging
import time
from collections.abc import Iterator
from contextlib import suppress
from typing import Any

from pika.exceptions import ChannelClosedByBroker, NackError, UnroutableError

from chassis.messaging import dead_letters
from chassis.messaging.dead_letters import DeadLetters
from chassis.relay.replay_store import QueueRequest, ReplayStore
from onehall.contracts import topology
from onehall.contracts.dead_letters import DROP

log = logging.getLogger(__name__)

STEP_SECONDS = 0.1
"""For how many seconds requests are worked on at a time. Then other tasks are done, such as changes of filters, for
which all new events wait. Thousands of dead letters take longer than that, because the broker confirms each."""

CHECKPOINT_SIZE = 100
"""How many dead letters are settled before the progress is saved."""


class QueueRequestHandler:
    """Handles the requests of subscriptions' owners while this relay is the leader. It works in the thread and on the
    connection of `chassis.relay.maintenance`."""

    def __init__(self, connection: Any, store: ReplayStore) -> None:
        self._connection = connection
        self._store = store
        self._work: Iterator[None] | None = None

    def step(self) -> bool:
        """Work for a moment (`STEP_SECONDS`) on what the owners of subscriptions have asked for, such as putting dead
        letters back. Return whether there is more to do."""
        until = time.monotonic() + STEP_SECONDS
        self._work = self._work or self._settle_all()
        for _ in self._work:
            if time.monotonic() > until:
                return True
        self._work = None
        return False

    def _settle_all(self) -> Iterator[None]:
        """Work on the requests of subscriptions' owners, one after another, and yield after each piece of work. If a
        queue is still getting the history, or was just lost, its requests wait until it is complete again."""
        requests = self._store.queue_requests()
        if not requests:
            return
        queues = self._store.queues()
        going_live = {replay.queue for replay in self._store.open_replays() if not replay.is_repeat}
        for request in requests:
            queue = queues.get(request.queue)
            if queue is not None and queue.name not in going_live:
                yield from self._settle(request, queue)

    def _settle(self, request: QueueRequest, queue: topology.Queue) -> Iterator[None]:
        channel = self._connection.channel()
        try:
            if request.body is not None:
                channel.confirm_delivery()
                dead_letters.publish(channel, queue, request.body.encode(), None)
                self._store.finish_request(request, 1)
            else:
                yield from self._settle_dead(request, queue, DeadLetters(channel, queue))
        except (ChannelClosedByBroker, UnroutableError, NackError) as error:
            log.warning(
                "queue %s: the owner's request %s cannot be carried out now, and is tried again (%r)",
                queue.name,
                request.id,
                error,
            )
        finally:
            # this also returns the letters that were not chosen
            if channel.is_open:
                channel.close()
            else:
                # since version 1.5, pika raises the same error again when it processes the connection's next events
                with suppress(ChannelClosedByBroker):
                    self._connection.process_data_events()

    def _settle_dead(self, request: QueueRequest, queue: topology.Queue, letters: DeadLetters) -> Iterator[None]:
        event_ids = None if request.events is None else frozenset(request.events)
        found, chosen = 0, []
        for letter in letters.take_each():
            found += 1
            if event_ids is None or letter.event_id in event_ids:
                chosen.append(letter)
            yield
        for done, letter in enumerate(sorted(chosen, key=lambda letter: letter.order), request.done + 1):
            if request.action == DROP:
                letters.discard(letter)
            else:
                letters.redrive(letter)
            if done % CHECKPOINT_SIZE == 0:
                self._store.save_done(request, done)
            yield
        # save the number now, because the next check of the queues may be in half a minute
        self._store.save_dead({queue.name: found - len(chosen)})
        self._store.finish_request(request, request.done + len(chosen))
        log.info("%s: %s of %s dead letters, request %s", queue.name, request.action, len(chosen), request.id)
