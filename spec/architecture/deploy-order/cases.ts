/** Worked cases of `deploy-order`, for inputs that are too large or too rare to draw. */
import { equal, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/architecture/deploy-order/stub.ts";

export function wideCases({
  affected,
  deployWaves,
}: Pick<typeof Stub, "affected" | "deployWaves">): WorkedCases {
  return {
    "web depends on 1,100 services, which all depend on db": () => {
      const ids = Array.from({ length: 1_100 }, (_, i) => `s${i}`);
      const services = [
        { id: "web", dependsOn: ids },
        ...ids.map((id) => ({ id, dependsOn: ["db"] })),
        { id: "db", dependsOn: [] },
      ];
      equal(
        deployWaves(structuredClone(services)).map((wave) => wave.length),
        [1, 1_100, 1],
        "the sizes of the waves",
      );
      equal(affected(services, ["db"]).length, 1_102, "the number affected by db");
    },
  };
}
