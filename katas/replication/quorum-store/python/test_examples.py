import unittest

from kata_fakes import FakeCluster
from kata_kit import NodeContext, NodeHandlers
from quorum_store import create_node

GET = {"op": "get", "key": "x"}
LOCAL = {"op": "local", "key": "x"}


def put(value: str) -> dict[str, str]:
    return {"op": "put", "key": "x", "value": value}


def replica(ctx: NodeContext) -> NodeHandlers:
    return create_node(
        ctx, n=3, r=2, w=2, preference=lambda key: ["n0", "n1", "n2"], timeout_ms=400, retry_ms=100
    )


class Examples(unittest.TestCase):
    def test_returns_none_for_a_missing_key(self) -> None:
        cluster = FakeCluster(replica, nodes=3)
        self.assertEqual(cluster.ask("n0", GET), {"ok": True, "value": None})

    def test_returns_the_latest_put_whichever_node_coordinated_it(self) -> None:
        cluster = FakeCluster(replica, nodes=3)
        cluster.ask("n2", put("old"))
        cluster.ask("n0", put("new"))
        self.assertEqual(cluster.ask("n1", GET), {"ok": True, "value": "new"})

    def test_accepts_a_put_with_one_replica_down_but_not_with_two(self) -> None:
        cluster = FakeCluster(replica, nodes=3)
        cluster.crash("n2")
        self.assertEqual(cluster.ask("n0", put("1")), {"ok": True})
        cluster.crash("n1")
        self.assertEqual(cluster.ask("n0", put("2")), {"error": "unavailable"})

    def test_hands_a_missed_put_to_a_replica_that_comes_back(self) -> None:
        cluster = FakeCluster(replica, nodes=3)
        cluster.crash("n2")
        cluster.ask("n0", put("1"))
        cluster.boot("n2")
        cluster.wait(1_100)
        self.assertEqual(cluster.ask("n2", LOCAL), {"ok": True, "value": "1"})
