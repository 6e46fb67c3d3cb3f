import unittest
from functools import partial

from kata_fakes import FakeCluster
from leader_election import create_node


def settled_cluster(nodes: int) -> FakeCluster:
    cluster = FakeCluster(partial(create_node, max_delay=40, heartbeat_every=100), nodes=nodes)
    cluster.wait(1_000)
    return cluster


def leaders(cluster: FakeCluster) -> list[str | None]:
    """The leader that each node emitted last."""
    return [outputs[-1]["leader"] if outputs else None for outputs in cluster.outputs.values()]


class Examples(unittest.TestCase):
    def test_leads_when_it_is_the_only_node(self) -> None:
        cluster = settled_cluster(1)
        self.assertEqual(cluster.outputs["n0"], [{"type": "leader", "leader": "n0"}])
        self.assertEqual(cluster.ask("n0", {"type": "leader"}, within_ms=0), {"leader": "n0"})

    def test_elects_the_highest_node(self) -> None:
        self.assertEqual(leaders(settled_cluster(3)), ["n2", "n2", "n2"])

    def test_fails_over_to_the_next_highest(self) -> None:
        cluster = settled_cluster(3)
        cluster.crash("n2")
        cluster.wait(1_000)
        self.assertEqual(leaders(cluster)[:2], ["n1", "n1"])

    def test_follows_the_highest_node_again_when_it_returns(self) -> None:
        cluster = settled_cluster(3)
        cluster.crash("n2")
        cluster.wait(1_500)
        cluster.boot("n2")
        cluster.wait(1_000)
        self.assertEqual(leaders(cluster), ["n2", "n2", "n2"])
