"""The benchmarks that `make bench` runs. Every aim is a ratio of two values from the same run."""

import warnings

from chassis.runtime.run import ignore_import_warnings

# here, because the benchmarks import eventlet before `main` runs
ignore_import_warnings()
# pika 2 will lack it; `requirements/production.in` stays below
warnings.filterwarnings("ignore", message="BlockingConnection is deprecated")
