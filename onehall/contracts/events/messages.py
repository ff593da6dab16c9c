"""Events about people's messages (留言) to departments. They never contain the text of a message."""

from __future__ import annotations

from dataclasses import dataclass

from onehall.contracts.events.base import Event


@dataclass(frozen=True, slots=True)
class MessageEvent(Event):
    """An event about a message to a department, by which its writer (`account`) gets a notice.

    No other service follows a message. So each of these events is a `subject` of its own.
    """

    source = "rating"
    needs_no_turn = True
    is_private = True

    notice: str
    message: str
    department: str
    account: str

    @property
    def subject(self) -> str:
        return self.notice


class MessageReceived(MessageEvent):
    """The department has received the citizen's message, and has to answer it."""

    type = "message.received"


class MessageHandedOn(MessageEvent):
    """The citizen's message was passed to another `department`, which is competent."""

    type = "message.handed-on"


class MessageProlonged(MessageEvent):
    """The department needs more time to answer the citizen's message, and has given the reason."""

    type = "message.prolonged"


class MessageMerged(MessageEvent):
    """The citizen's message was merged with others about the same thing, and all writers get one answer."""

    type = "message.merged"


class MessageAnswered(MessageEvent):
    """The department has answered the citizen's message. The writer may ask more, or say whether this has helped."""

    type = "message.answered"


class MessageCorrected(MessageEvent):
    """The department has corrected its answer to the citizen's message."""

    type = "message.corrected"


class MessageReferred(MessageEvent):
    """The citizen's message is not for any department here. The answer names who is competent."""

    type = "message.referred"


class MessageClosed(MessageEvent):
    """The writer of a message did not react to the answer, and the message was closed."""

    type = "message.closed"


class MessagePublished(MessageEvent):
    """The citizen's message and the answer were published, as the writer wished."""

    type = "message.published"


class MessagePublicationRefused(MessageEvent):
    """An officer decided not to publish the citizen's message, and has given the reason."""

    type = "message.publication-refused"


@dataclass(frozen=True, slots=True)
class MessageEscalated(Event):
    """The message has been overdue for so long that the next `level` is notified: the people with this `role`.

    Levels count from 1.
    """

    type = "message.escalated"
    source = "rating"
    needs_no_turn = True
    is_private = True

    notice: str
    message: str
    department: str
    region: str
    level: int
    role: str

    @property
    def subject(self) -> str:
        return self.notice


@dataclass(frozen=True, slots=True)
class MessageDissatisfied(Event):
    """The writer has closed a message as not solved, or with a bad score. `account` is the officer who has answered."""

    type = "message.dissatisfied"
    source = "rating"
    needs_no_turn = True
    is_private = True

    notice: str
    message: str
    department: str
    region: str
    account: str

    @property
    def subject(self) -> str:
        return self.notice


@dataclass(frozen=True, slots=True)
class MessageWaiting(Event):
    """A message has begun to wait for the answer of the `department`: it is new, was passed to it, or was opened again.
    `region` is its township, if it belongs to one. `message` is `-` for all that the department has got from another
    one, or from an officer who has left."""

    type = "message.waiting"
    source = "rating"
    needs_no_turn = True
    is_private = True

    notice: str
    message: str
    department: str
    region: str

    @property
    def subject(self) -> str:
        return self.notice
