"""A service looks up host names in the threads that also hash passwords."""

import subprocess
import sys

import pytest

from tests.support.servers.processes import SLOW

STUCK_LOOKUPS = """
import socket
from _thread import allocate_lock

silence = allocate_lock()
silence.acquire()
socket.getaddrinfo = lambda *_: silence.acquire()

from chassis.runtime.run import import_service, offload

import_service("chassis.runtime.service:Service")
import eventlet, os

for _ in range(3):
    eventlet.spawn(socket.getaddrinfo, "broker.invalid", 5672)
eventlet.sleep(0)
print(offload(len, "a password"), flush=True)
os._exit(0)
"""


@pytest.mark.slow
def test_lookups_that_hang_leave_a_thread_for_passwords():
    assert subprocess.check_output([sys.executable, "-c", STUCK_LOOKUPS], timeout=SLOW).strip() == b"10"
