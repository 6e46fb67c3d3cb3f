/** Worked cases of `deploy-order`, for inputs that are too large or too rare to draw. */
import { equal, onShortStack, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/architecture/deploy-order/stub.ts";
import { diamond } from "./graphs.ts";

export function wideCases({
  affected,
  deployWaves,
}: Pick<typeof Stub, "affected" | "deployWaves">): WorkedCases {
  return {
    "web depends on 38,000 services, which all depend on db, and most of the stack is in use": () =>
      onShortStack(() => {
        const sizes = deployWaves(diamond(38_000)).map((wave) => wave.length);
        equal(sizes, [1, 38_000, 1], "the sizes of the waves");
        equal(affected(diamond(38_000), ["db"]).length, 38_002, "the number affected by db");
      }),
  };
}
