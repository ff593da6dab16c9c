"""The gateway ports of this package's platforms. Except for the alerts, its tests run one after the other."""

from tests.conftest import PORT

SHARED_PORT = PORT + 128
"""For the fixture `platform`."""

OWN_PORT = PORT + 132
"""For a platform that a single test starts and stops."""

ALERTS_PORT = PORT + 92
