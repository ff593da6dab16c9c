from chassis.runtime.run import run

if __name__ == "__main__":
    run("tests.integration.woken_service:WokenService")
