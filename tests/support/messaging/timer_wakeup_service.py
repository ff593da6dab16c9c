"""A service that records each run of a timer. By itself, the timer would run only once an hour."""

import os
from pathlib import Path

from chassis.config.settings import Settings
from chassis.runtime.timer import timer


class WokenService:
    name = "notify"
    settings_class = Settings

    @timer(interval=3600, wakes_on="escalations")
    def work(self):
        with Path(os.environ["RUNS"]).open("a") as runs:
            runs.write(".")
