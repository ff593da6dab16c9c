"""A relay that holds new events back for one second while a filter changes, instead of ten."""

from chassis.relay import store
from chassis.relay.main import main

if __name__ == "__main__":
    store.MAX_WAIT_SECONDS = 1.0
    main()
