"""`python -m bench.processes.run_echo` runs the echo service."""

from chassis.runtime.run import run

if __name__ == "__main__":
    run("bench.processes.echo_service:EchoService")
