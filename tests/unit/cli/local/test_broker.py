"""The broker's data, when the folder of a local platform was moved."""

from pathlib import Path

import pytest

from cli.local.broker import is_moved


def queue_in(data: Path, location: str) -> None:
    """Write what RabbitMQ writes for each queue. Erlang breaks a long text into parts."""
    folder = data / "onehall@localhost/quorum/onehall@localhost/2F_CASES"
    folder.mkdir(parents=True)
    path = f"{location}/onehall@localhost/quorum/onehall@localhost"
    (folder / "config").write_text(f'#{{data_dir =>\n "{path[:20]}"\n      "{path[20:]}",\n name => ra}}.')


@pytest.mark.parametrize("was_moved", [False, True])
def test_queues_from_a_moved_folder_are_detected(tmp_path: Path, was_moved: bool) -> None:
    data = tmp_path / "broker/data"
    assert not is_moved(data)

    queue_in(data, "/former/place/broker/data" if was_moved else str(data))

    assert is_moved(data) == was_moved
