/** Worked cases of `certificate-chain`, for inputs that are too large or too rare to draw. */
import { equal, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/security/certificate-chain/stub.ts";
import { requestOf } from "./graphs.ts";

export function keyCases({ validateChain }: Pick<typeof Stub, "validateChain">): WorkedCases {
  return {
    "R has changed its key: the root R1 signed only R2, and R2 the leaf": () => {
      const request = requestOf({
        leafBy: "R",
        intermediates: [{ id: "R2", by: "R" }],
        roots: [{ id: "R1", by: "R" }],
      });
      for (const subject of ["shop", "R"])
        equal(
          validateChain({
            ...request,
            leaf: { ...request.leaf, subject },
            intermediates: [...request.intermediates],
            isSignedBy: (child, parent) => parent.id === (child.id === "leaf" ? "R2" : "R1"),
          }),
          { ok: true, path: ["leaf", "R2", "R1"] },
          `the result for a leaf with the subject ${subject}`,
        );
    },
    "A and B have 60 certificates each, and the only good signature between them is B40's on A40":
      () => {
        const request = requestOf({
          leafBy: "A",
          intermediates: [
            { id: "A1", by: "B" },
            { id: "B1", by: "R" },
          ],
          roots: [{ id: "R1", by: "R" }],
        });
        const intermediates = request.intermediates.flatMap((ca) =>
          Array.from({ length: 60 }, (_, i) => ({ ...ca, id: `${ca.subject}${i}` })),
        );
        equal(
          validateChain({
            ...request,
            intermediates,
            isSignedBy: (child, parent) =>
              child.subject !== "A" || (child.id === "A40" && parent.id === "B40"),
          }),
          { ok: true, path: ["leaf", "A40", "B40", "R1"] },
          "the result",
        );
      },
  };
}
