"""`rating` with a handler that fails for some cases, and with short retries. It shows how the bus deals with
failures."""

from onehall.contracts import topology

topology.RETRY_DELAYS = (0.1, 0.2)

from chassis.runtime.run import run  # noqa: E402

if __name__ == "__main__":
    run("tests.support.messaging.failing_rating_service:FailingRatingService")
