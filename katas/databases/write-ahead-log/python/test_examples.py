import unittest

from write_ahead_log import WalStore


class MemoryFile:
    """What `durable` holds would survive a crash."""

    def __init__(self, data: bytes = b"") -> None:
        self.data = self.durable = data
        self.is_full = False

    @property
    def size(self) -> int:
        return len(self.data)

    def append(self, data: bytes) -> None:
        self.data += data

    def sync(self) -> None:
        if self.is_full:
            raise OSError("disk full")
        self.durable = self.data

    def read(self, offset: int, length: int) -> bytes:
        if offset + length > self.size:
            raise ValueError("read past the end")
        return self.data[offset : offset + length]

    def truncate(self, size: int) -> None:
        self.data, self.durable = self.data[:size], self.durable[:size]


def commit(store: WalStore, *keys: str) -> None:
    tx = store.begin()
    for key in keys:
        tx.set(key, "1")
    tx.commit()


class WriteAheadLogExamples(unittest.TestCase):
    def setUp(self) -> None:
        self.file = MemoryFile()
        self.store = WalStore(self.file)

    def test_shows_writes_to_others_only_after_the_commit(self) -> None:
        tx = self.store.begin()
        tx.set("a", "1")
        self.assertEqual(tx.get("a"), "1")
        self.assertIsNone(self.store.get("a"))
        tx.commit()
        self.assertEqual(self.store.get("a"), "1")

    def test_recovers_commits_from_the_synced_bytes(self) -> None:
        commit(self.store, "a", "é")
        tx = self.store.begin()
        tx.delete("a")
        tx.commit()
        self.assertEqual(WalStore(MemoryFile(self.file.durable)).keys(), ["é"])

    def test_recovers_all_of_a_torn_commit_or_none(self) -> None:
        commit(self.store, "a", "b")
        for size in range(self.file.size + 1):
            self.assertIn(WalStore(MemoryFile(self.file.durable[:size])).keys(), [[], ["a", "b"]])

    def test_keeps_commits_that_follow_a_torn_one(self) -> None:
        commit(self.store, "a")
        torn = MemoryFile(self.file.durable[:-3])
        commit(WalStore(torn), "b")
        self.assertEqual(WalStore(MemoryFile(torn.durable)).get("b"), "1")

    def test_stops_working_after_a_failed_sync(self) -> None:
        self.file.is_full = True
        with self.assertRaisesRegex(OSError, "disk full"):
            commit(self.store, "a")
        with self.assertRaises(RuntimeError):
            self.store.get("a")


if __name__ == "__main__":
    unittest.main()
