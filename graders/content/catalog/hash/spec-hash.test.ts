import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { findKatas, loadKataAt } from "../catalog.ts";
import { PACKAGE_ROOT } from "../paths.ts";
import { equalSpecs } from "./spec-hash.ts";

/** The hashes in the index that 1c3bc04 built. */
const RELEASED = {
  "graphql-executor": "38dc3f71469d",
  "protobuf-codec": "53e0df49a16c",
  "rest-router": "baf892cfbdc3",
  "websocket-frames": "89d8b1f48407",
  "lru-cache": "8b03c9142611",
  "worker-scheduler": "15865c65e286",
  "gossip-broadcast": "472ec3a34316",
  "leader-election": "14bd7827c121",
  "linearizability-checker": "bb796733de28",
  "raft-election": "ddf7691a0455",
  "health-checked-pool": "9fdbc62833e8",
  "ip-hash": "12694e63bd8b",
  "least-bandwidth": "b1db3e0d6bc1",
  "least-connections": "6f23dbecf6ea",
  "least-response-time": "f812db30579c",
  "round-robin": "0011bc84d451",
  "weighted-round-robin": "58dd64dae331",
  "message-queue": "d982c61838b9",
  "pub-sub": "4387e6c44c36",
  "consistent-hashing": "0420278bbbf1",
  "rendezvous-hashing": "aa86a6899c66",
  "bloom-filter": "fc11b4c59263",
  "counting-bloom-filter": "8e5b7759003c",
  "distributed-rate-limiter": "fab888824be5",
  "fixed-window-counter": "85592070fbaf",
  "leaky-bucket": "c47d6500a5e7",
  "sliding-window-counter": "5cf0d50dc45e",
  "sliding-window-log": "4ff6c51f1dbb",
  "token-bucket": "7e24a212c098",
  "merkle-tree": "5a620d8a50a7",
  "quorum-store": "3e086f2e490b",
  "circuit-breaker": "ffb7e3f126c6",
  "two-phase-commit": "01bbb4a683d8",
};

const places = findKatas(PACKAGE_ROOT);
const [changelog = ""] = readFileSync(join(PACKAGE_ROOT, "CHANGELOG.md"), "utf8").split(
  "## [0.1.0]",
);

// A stored grade either still counts, or the changelog explains why it does not.
test.each(Object.entries(RELEASED))(
  "scores of %s from the first release still count",
  (slug, hash) => {
    const place = places.find((each) => each.slug === slug);
    if (place === undefined) throw new Error(`${slug} is gone`);
    const hashes = equalSpecs(loadKataAt(PACKAGE_ROOT, place)).map(({ specHash }) => specHash);
    const isInChangelog = new RegExp(`score:.*\\b${slug}\\b`).test(changelog);
    expect(
      hashes.includes(hash) || isInChangelog,
      "kata author verify <slug> --same-as, or score: in CHANGELOG.md",
    ).toBe(true);
  },
);

test("a pack's kata keeps the hash that the first release gave it", () => {
  const root = join(PACKAGE_ROOT, "cli/dev/e2e/released/1c3bc04/acme");
  const kata = loadKataAt(root, { chapter: "basics", slug: "high-water-mark" });
  // As `kata grade` of 1c3bc04 reports it.
  expect(equalSpecs(kata)[0]?.specHash).toBe("8223e73e9b79");
});
