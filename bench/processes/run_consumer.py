"""`python -m bench.processes.run_consumer` runs the service whose handling of events is measured
(`bench.consumer_throughput`)."""

from chassis.runtime.run import run

if __name__ == "__main__":
    run("bench.processes.consumer_service:ConsumerService")
