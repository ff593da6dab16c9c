"""How much memory a process keeps after it has done its work."""

import platform
import subprocess
import sys

import pytest

pytestmark = [
    pytest.mark.slow,
    pytest.mark.skipif(platform.libc_ver()[0] != "glibc", reason="only glibc keeps large blocks"),
]

MEGABYTES = 1_000_000

LARGE_BLOCKS = """
import threading
from chassis.util.startup_tuning import fast_imports

with fast_imports():
    import psutil

def read_and_stay():
    for _ in range(3):
        b"x" * 20_000_000
    done.wait()
    done.wait()

process, done = psutil.Process(), threading.Barrier(9)
before = process.memory_info().rss
for _ in range(8):
    threading.Thread(target=read_and_stay).start()
done.wait()
print(process.memory_info().rss - before)
done.wait()
"""

SIGN_INS = """
from chassis.util.startup_tuning import fast_imports

with fast_imports(keeps_blocks=True):
    import eventlet
    import psutil

    eventlet.monkey_patch()
    from chassis.runtime.run import offload
    from services.identity.core.password_hashing import hasher

before = psutil.Process().memory_info().rss
for _ in eventlet.GreenPool(10).imap(lambda _: offload(hasher.hash, "a password"), range(30)):
    pass
print(psutil.Process().memory_info().rss - before)
"""


def megabytes_retained_after(script: str) -> float:
    done = subprocess.run([sys.executable, "-c", script], capture_output=True, text=True, check=True)
    return int(done.stdout) / MEGABYTES


def test_large_blocks_are_returned_to_the_system():
    assert megabytes_retained_after(LARGE_BLOCKS) < 19


def test_many_sign_ins_at_once_keep_the_memory_of_two():
    """Allocating it again for each sign-in would take half as long as the hash of the password."""
    assert 19 < megabytes_retained_after(SIGN_INS) < 3 * 20
