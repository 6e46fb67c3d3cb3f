/** Judges `geo-blocking` by the rules in katas/geo/geo-blocking/README.md. */
import fc from "fast-check";
import { defineSpec, equal, scripts, stringify, system } from "kata/harness";
import type * as Stub from "../../../katas/geo/geo-blocking/stub.ts";
import { dotted, largeWorld, rangeOf, worldWith } from "./world.ts";

const [FRANCE, JAPAN, VPN, NOWHERE] = ["192.0.2.7", "198.51.100.7", "203.0.113.7", "240.0.0.7"];
const VERDICTS = new Map([
  [FRANCE, "allowed"],
  [JAPAN, "not-licensed"],
  [VPN, "vpn"],
  [NOWHERE, "unknown-location"],
]);
const MALFORMED = [
  "",
  "unknown",
  "192.0.2",
  "0.192.0.2.7",
  "192.0.2.256",
  "192.0.2.07",
  "192.0.2.7x",
  "192.0..7",
  "192.0.2.-1",
  "192.0.2.1e1",
];
const PROXIES = worldWith({}).trustedProxies;
const BORDERS = [0, 9, 10, 255, 256, 65_536, 2 ** 24, 2 ** 31 - 1, 2 ** 31 + 5, 3e9, 2 ** 32];
const SPANS = BORDERS.slice(1).map((next, i) => ({
  start: BORDERS[i]!,
  end: next - 1,
  range: rangeOf(BORDERS[i]!, next - 1, i % 2 === 0 ? "FR" : "JP"),
}));
const DAY_MS = 86_400_000;

const requests = fc.record({
  viewer: fc.constantFrom(...VERDICTS.keys()),
  forged: fc.array(fc.constantFrom(FRANCE, JAPAN, "junk", ...PROXIES), { maxLength: 3 }),
  trustedHops: fc.array(fc.constantFrom(...PROXIES), { maxLength: 3 }),
  comma: fc.constantFrom(", ", ",", " , "),
});
const licenseLists = fc.array(
  fc.record({
    titleId: fc.constantFrom("film", "show"),
    countries: fc.subarray(["FR", "JP"]),
    fromMs: fc.constantFrom(0, 10),
    untilMs: fc.constantFrom(20, 60 * DAY_MS, Infinity),
  }),
  { maxLength: 5 },
);

defineSpec<typeof Stub>("geo-blocking", ({ GeoBlocker }, check) => {
  function expectFrom(
    blocker: Stub.GeoBlocker,
    args: [string, string, string],
    expected: unknown,
    when = "",
  ): void {
    equal(
      blocker.decide(...args),
      expected,
      `decide(${args.map((text) => stringify(text)).join(", ")})${when}`,
    );
  }

  check.property(
    "finds-range",
    {
      claim: "an address belongs to the range that contains it, or to none",
      rule: [2, 3],
      points: 20,
    },
    fc.shuffledSubarray(SPANS.map(({ range }) => range)),
    (ranges) => {
      const blocker = new GeoBlocker(worldWith({ ranges: ranges.map((range) => ({ ...range })) }));
      for (const { start, end, range } of SPANS) {
        const verdict = range.country === "FR" ? "allowed" : "not-licensed";
        for (const address of [start, end])
          expectFrom(
            blocker,
            ["film", dotted(address), ""],
            ranges.includes(range) ? verdict : "unknown-location",
          );
      }
    },
  );

  check.property(
    "ignores-forgery",
    {
      claim: "nothing that the viewer puts in the header changes the decision",
      rule: [1, 3],
      points: 30,
    },
    requests,
    ({ viewer, forged, trustedHops, comma }) => {
      const hops = [...forged, viewer, ...trustedHops];
      expectFrom(
        new GeoBlocker(worldWith({})),
        ["film", hops.at(-1)!, hops.slice(0, -1).join(comma)],
        VERDICTS.get(viewer),
      );
    },
  );

  check.vector(
    "fails-closed",
    { claim: "a missing or malformed viewer has no location", rule: [1, 2, 3], points: 15 },
    ["", ...PROXIES, ...MALFORMED.map((entry) => `${FRANCE}, ${entry}`)],
    (header) => {
      for (const title of ["film", "unknown"])
        expectFrom(new GeoBlocker(worldWith({})), [title, PROXIES[0]!, header], "unknown-location");
    },
  );

  check.property(
    "license-windows",
    { claim: "one license must cover both the country and the time", rule: [3, 4], points: 25 },
    licenseLists,
    (licenses) => {
      let nowMs = 0;
      const blocker = new GeoBlocker(
        worldWith({ licenses: structuredClone(licenses), clock: { now: () => nowMs } }),
      );
      for (nowMs of [0, 9, 10, 19, 20, 60 * DAY_MS]) {
        for (const [country, ip] of Object.entries({ FR: FRANCE, JP: JAPAN })) {
          const isCovered = licenses.some(
            (it) =>
              it.titleId === "film" &&
              it.countries.includes(country) &&
              it.fromMs <= nowMs &&
              nowMs < it.untilMs,
          );
          expectFrom(
            blocker,
            ["film", ip, ""],
            isCovered ? "allowed" : "not-licensed",
            ` from ${country} at ${nowMs} ms`,
          );
        }
        expectFrom(blocker, ["film", VPN, ""], "vpn");
      }
    },
  );

  check.vector(
    "large-table",
    {
      claim: "every range and title of a large table is found, and no gap is",
      rule: [2, 3, 4],
      points: 5,
    },
    [{ ranges: 1_000 }],
    ({ ranges }) => {
      const blocker = new GeoBlocker(largeWorld(ranges));
      for (let i = 0; i < ranges; i += 1) {
        expectFrom(blocker, [`t${i}`, dotted(1_000 * i + 50), ""], "allowed");
        expectFrom(blocker, [`t${i}`, dotted(1_000 * i + 100), ""], "unknown-location");
      }
    },
  );

  check.rudeCaller(
    "rude-caller",
    {
      claim: "changing the options later has no effect",
      rule: 6,
      points: 5,
      runs: 15,
      polish: true,
    },
    scripts<object>({
      writes: { decide: [1, ["film"], [FRANCE, ...PROXIES], [FRANCE, JAPAN, VPN]] },
    }).withoutSweep(),
    system(
      { GeoBlocker },
      (it, _setup: object, { clock }) => new it.GeoBlocker(worldWith({ clock })),
    ),
  );
});
