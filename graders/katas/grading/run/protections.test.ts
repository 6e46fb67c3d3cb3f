import { expect, test } from "vitest";
import { describeLayer } from "./protections.ts";

const [ON, OFF] = [{ use: "it" }, { why: "it is not installed" }];
const LAYERS = { permission: ON, "no-eval": ON, prlimit: ON, setpriv: ON, bwrap: OFF };

test.each([
  ["24.1.0", ON, true],
  ["25.0.0", ON, false],
  ["26.0.0", OFF, true],
])(
  "without bubblewrap on Node %s, permission %j, the network is open: %s",
  (node, permission, isOpen) => {
    expect(
      describeLayer("bwrap", { ...LAYERS, permission }, node).detail.includes(
        "may use the network",
      ),
    ).toBe(isOpen);
  },
);

test.each([
  "bwrap: setting up uid map: Permission denied",
  "bwrap: loopback: Failed RTM_NEWADDR: Operation not permitted",
])("%s points to AppArmor", (why) => {
  expect(describeLayer("bwrap", { ...LAYERS, bwrap: { why } }, "24.0.0").detail).toContain(
    "apparmor_parser",
  );
});
