"""`python -m bench.consume` runs the service whose handling of events is measured (`bench.consumer`)."""

from chassis.runtime.run import run

if __name__ == "__main__":
    run("bench.consumer_service:ConsumerService")
