/** More versions of one key than the judges of a history can follow. */
import { equal, upTo, wire, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/replication/cap-store/stub.ts";
import { GOSSIP_MS, TIMEOUT_MS } from "./cluster.ts";

export function versionCases(createNode: typeof Stub.createNode): WorkedCases {
  return {
    "a PA/EL node that is cut off takes 1,100 puts of x, each followed by a get": () => {
      const options: Stub.CapOptions = {
        mode: "PA/EL",
        timeoutMs: TIMEOUT_MS,
        gossipMs: GOSSIP_MS,
      };
      const node = wire(createNode, { nodes: 3, options }).boot();
      for (const i of upTo(1_100)) {
        const value = `v${i + 1}`;
        node.request({ op: "put", key: "x", value });
        node.advance(0).request({ op: "get", key: "x" });
        equal(
          node.advance(0).replies.splice(0).at(-1)?.value,
          { ok: true, value },
          `the get after put ${i + 1}`,
        );
      }
    },
  };
}
