"""`python -m bench.echo` runs the echo service."""

from chassis.runtime.run import run

if __name__ == "__main__":
    run("bench.echo_service:EchoService")
