"""Carries out the requests of operators and of subscriptions' owners: it lists dead letters, redrives them (puts them
back into the queue), drops them, or sends one event.

It reads the dead letters in `<queue>.dead` only when somebody has asked for it. Those that were not chosen go back, and
the broker counts one more delivery for them. If the relay is killed between publishing and acknowledging, the event
comes twice, with the same id.

A department cannot do this itself. If it could write at the broker, even to its own queue, it could fill the disk.
"""

from __future__ import annotations

import logging
import time
from collections.abc import Iterator, Sequence
from contextlib import contextmanager, suppress
from typing import Any

from pika.exceptions import ChannelClosedByBroker, NackError, UnroutableError

from chassis.messaging import dead_letters
from chassis.messaging.dead_letters import DeadLetter, DeadLetters
from chassis.relay.dead_letter_listings import MAX_LISTED, describe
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
    """Handles the requests while this relay is the leader. It works in the thread and on the connection of
    `chassis.relay.maintenance`."""

    def __init__(self, connection: Any, store: ReplayStore) -> None:
        self._connection = connection
        self._store = store
        self._work: Iterator[None] | None = None

    def step(self) -> bool:
        """Work for a moment (`STEP_SECONDS`) on the requests. Return whether there is more to do."""
        until = time.monotonic() + STEP_SECONDS
        self._work = self._work or self._settle_all()
        for _ in self._work:
            if time.monotonic() > until:
                return True
        self._work = None
        return False

    def _settle_all(self) -> Iterator[None]:
        """Work on the requests, one after another, and yield after each piece of work. If a queue is still getting the
        history, or was just lost, nothing is sent to it until it is complete again."""
        requests = self._store.queue_requests()
        listings = self._store.requested_listings()
        if not requests and not listings:
            return
        queues = self._store.queues() | self._store.queues_from_outside()
        going_live = {replay.queue for replay in self._store.open_replays() if not replay.is_repeat}
        for name in listings:
            if name in queues:
                self._list(queues[name])
                yield
        for request in requests:
            queue = queues.get(request.queue)
            if queue is not None and queue.name not in going_live:
                yield from self._settle(request, queue)

    @contextmanager
    def _open_channel(self, queue: topology.Queue, request: str) -> Iterator[Any]:
        """Open a channel for one request. If the broker refuses something, the request stays open."""
        channel = self._connection.channel()
        try:
            yield channel
        except (ChannelClosedByBroker, UnroutableError, NackError) as error:
            log.warning(
                "queue %s: the request %s cannot be carried out now, and is tried again (%r)",
                queue.name,
                request,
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

    def _list(self, queue: topology.Queue) -> None:
        with self._open_channel(queue, "for a listing") as channel:
            letters = DeadLetters(channel, queue)
            first = list(letters.take_each(MAX_LISTED))
            self._save_listing(queue, letters.total, first)

    def _save_listing(self, queue: topology.Queue, total: int, letters: Sequence[DeadLetter]) -> None:
        self._store.save_listing(queue.name, total, [describe(letter) for letter in letters])

    def _settle(self, request: QueueRequest, queue: topology.Queue) -> Iterator[None]:
        with self._open_channel(queue, request.id) as channel:
            if request.body is not None:
                channel.confirm_delivery()
                dead_letters.publish(channel, queue, request.body.encode(), None)
                self._store.finish_request(request, 1)
            else:
                yield from self._settle_dead(request, queue, DeadLetters(channel, queue))

    def _settle_dead(self, request: QueueRequest, queue: topology.Queue, letters: DeadLetters) -> Iterator[None]:
        event_ids = None if request.events is None else frozenset(request.events)
        chosen: list[DeadLetter] = []
        others: list[DeadLetter] = []
        for letter in letters.take_each():
            if event_ids is None or letter.event_id in event_ids:
                chosen.append(letter)
            elif len(others) < MAX_LISTED:
                others.append(letter)
            yield
        for done, letter in enumerate(sorted(chosen, key=lambda letter: letter.order), request.done + 1):
            if request.action == DROP:
                letters.discard(letter)
            else:
                letters.redrive(letter)
            if done % CHECKPOINT_SIZE == 0:
                self._store.save_done(request, done)
            yield
        left = letters.total - len(chosen)
        if queue.is_subscription:
            # save the number now, because the next check of the queues may be in half a minute
            self._store.save_dead({queue.name: left})
        # an operator's listing would otherwise go on offering the letters that are gone
        self._save_listing(queue, left, others)
        self._store.finish_request(request, request.done + len(chosen))
        log.info("%s: %s of %s dead letters, request %s", queue.name, request.action, len(chosen), request.id)
