from chassis.runtime.run import run

if __name__ == "__main__":
    run("tests.support.messaging.timer_wakeup_service:WokenService")
