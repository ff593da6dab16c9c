"""A service that behaves like `failing_rating_service`, and also gets the answers to requests for evidence."""

from onehall.contracts import topology

topology.SUBSCRIPTIONS["rating"] += (topology.ANSWERS,)

from tests.support.messaging.run_failing_rating import run  # noqa: E402

if __name__ == "__main__":
    run("tests.support.messaging.failing_rating_service:FailingRatingService")
