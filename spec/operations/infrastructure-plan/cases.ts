/** Worked cases of `infrastructure-plan`, for inputs that are too large or too rare to draw. */
import { equal, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/operations/infrastructure-plan/stub.ts";

export function referenceCases({ plan }: Pick<typeof Stub, "plan">): WorkedCases {
  return {
    "a is replaced, and b, which refers to it, is the same object in both lists": () => {
      const b = { name: "b", attrs: { link: { ref: "a" } } };
      const steps = plan(
        [{ name: "a", attrs: { cidr: "1" } }, b],
        [{ name: "a", attrs: { cidr: "2" } }, b],
        ["cidr"],
      );
      equal(steps.at(-1), { action: "update", name: "b" }, "the last step");
    },
    "a string of b that looks like a reference to a becomes one": () => {
      const withLink = (link: Stub.Value): Stub.Resource[] => [
        { name: "a", attrs: {} },
        { name: "b", attrs: { link } },
      ];
      for (const text of ["ref:a", "@a", '{"ref":"a"}', "[object Object]"])
        equal(
          plan(withLink(text), withLink({ ref: "a" }), ["Link", "links"]),
          [{ action: "update", name: "b" }],
          `the steps from ${text}, if only Link and links are immutable`,
        );
    },
    "1,100 resources refer to one that is replaced": () => {
      const star = (zone: string): Stub.Resource[] => [
        ...Array.from({ length: 1_100 }, (_, i) => ({
          name: `r${i}`,
          attrs: { link: { ref: "a" } },
        })),
        { name: "a", attrs: { zone } },
      ];
      equal(plan(star("east"), star("west"), ["zone"]).length, 1_102, "the number of steps");
    },
  };
}
