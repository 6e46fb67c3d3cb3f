/** Judges `adaptive-bitrate` by the rules in katas/case-studies/adaptive-bitrate/README.md. */
import { call, construct, defineSpec, fail, holds } from "kata/harness";
import type * as Stub from "../../../katas/case-studies/adaptive-bitrate/stub.ts";
import { type Network, watch } from "./player.ts";

const LADDERS = [
  [300, 750, 1_500, 3_000, 6_000, 16_000],
  [200, 400, 700, 1_100, 1_700, 2_600, 4_000, 6_000],
  [100, 900],
  [300],
];
/** Steps of 9%, so that every sensible margin puts some of them near a rung. They are fixed, and so is the verdict. */
const links = LADDERS.flatMap((ladderKbps) =>
  Array.from({ length: 40 }, (_, i) => ({ ladderKbps, kbps: Math.round(910 * 1.09 ** i) })),
).filter(({ ladderKbps, kbps }) => kbps < 4 * ladderKbps.at(-1)!);
/** Ladders that are dense at the top, or very high. Each rung is just within 70% of one link. */
const unevenLinks = [
  [300, 1_800, 2_000, 2_200, 2_400, 2_600, 2_800, 3_000],
  [300, 2_900, 3_000],
  [2_000, 16_000, 45_000, 250_000],
].flatMap((ladderKbps) =>
  ladderKbps
    .slice(1)
    .flatMap((rung) =>
      [1.35, 1.44].map((factor) => ({ ladderKbps, kbps: Math.round(rung * factor) })),
    ),
);
const linksWith = <Variant>(...variants: Variant[]): ((typeof links)[number] & Variant)[] =>
  variants.flatMap((variant) =>
    [...links, ...unevenLinks].map((link) => ({ ...link, ...variant })),
  );

defineSpec<typeof Stub>("adaptive-bitrate", ({ AbrController }, check) => {
  const play = (network: Network, judge?: Parameters<typeof watch>[2]): void =>
    watch(new AbrController([...network.ladderKbps]), network, judge);

  check.vector(
    "steady-network",
    {
      claim: "on a steady network, the video gets sharp and never stalls",
      rule: [1, 2, 3],
      points: 20,
    },
    [
      ...links,
      { ladderKbps: LADDERS[0]!, kbps: 450 },
      ...unevenLinks,
      ...LADDERS.map((ladderKbps) => ({ ladderKbps, kbps: 1e6 })),
    ],
    ({ ladderKbps, kbps }) => play({ ladderKbps, bandwidthAt: () => kbps }),
  );

  check.vector(
    "collapse",
    {
      claim: "when the bandwidth falls, the bitrate follows before the buffer is empty",
      rule: [2, 3, 4],
      points: 22,
    },
    linksWith({ dividedBy: 6 }, { dividedBy: 2 }).filter(
      ({ ladderKbps, kbps, dividedBy }) => kbps / dividedBy >= 1.5 * ladderKbps[0]!,
    ),
    ({ ladderKbps, kbps, dividedBy }) =>
      play({ ladderKbps, bandwidthAt: (i) => (i < 25 ? kbps : kbps / dividedBy) }),
  );

  check.vector(
    "recovery",
    { claim: "when the bandwidth rises sixfold, the bitrate follows", rule: [2, 3, 4], points: 12 },
    [...linksWith({ afterSegments: 25 }), { ...links[0]!, afterSegments: 600 }],
    ({ ladderKbps, kbps, afterSegments }) =>
      play({
        ladderKbps,
        segments: afterSegments + 30,
        bandwidthAt: (i) => (i < afterSegments ? kbps : 6 * kbps),
      }),
  );

  check.vector(
    "no-flapping",
    { claim: "the bitrate holds while the bandwidth wobbles", rule: [2, 5], points: 18 },
    linksWith({ periodInSegments: 10 }, { periodInSegments: 2 }),
    ({ ladderKbps, kbps, periodInSegments }) =>
      play(
        {
          ladderKbps,
          bandwidthAt: (i) => kbps * (i % periodInSegments < periodInSegments / 2 ? 1.2 : 0.8),
        },
        (played) => {
          const switches = played.filter(
            (segment, i) => i > 20 && segment.kbps !== played[i - 1]!.kbps,
          );
          holds(
            switches.length <= 2,
            "switches from the 21st segment on",
            "at most 2",
            `${switches.length}; the third is ${switches[2]?.name}`,
          );
        },
      ),
  );

  check.vector(
    "short-dip",
    { claim: "the buffer pays for two segments at half the bandwidth", rule: [2, 5], points: 10 },
    links,
    ({ ladderKbps, kbps }) =>
      play(
        { ladderKbps, segments: 35, bandwidthAt: (i) => (i === 25 || i === 26 ? kbps / 2 : kbps) },
        (played) => {
          const lower = played.slice(25).find((segment) => segment.kbps < played[25]!.kbps);
          if (lower) fail(lower.name, `still ${played[25]!.kbps} kbps`, `${lower.kbps} kbps`);
        },
      ),
  );

  check.vector(
    "cached-segment",
    { claim: "one segment from a cache does not lead to a stall", rule: [2, 3, 6], points: 12 },
    linksWith({ cachedSegment: 20 }, { cachedSegment: 1 }, { cachedSegment: 3 }),
    ({ ladderKbps, kbps, cachedSegment }) =>
      play({ ladderKbps, segments: 35, bandwidthAt: () => kbps, cachedIndex: cachedSegment - 1 }),
  );

  check.refuses(
    "bad-input",
    {
      claim: "a bad ladder or number is a RangeError and changes nothing",
      rule: 8,
      points: 3,
      polish: true,
    },
    {
      given: () => ({ AbrController }),
      RangeError: [[], [0], [2, 1], [1, 1], [1, Number.NaN]].map((ladder) =>
        construct("AbrController", ladder),
      ),
    },
    {
      given: () => {
        const abr = new AbrController([1, 750]);
        abr.next(0);
        return abr;
      },
      unchanged: (abr) => abr.next(26_000),
      RangeError: [
        ...[0, Number.NaN].flatMap((bad) => [call("addSample", bad, 1), call("addSample", 1, bad)]),
        call("next", -1),
        call("next", Number.NaN),
      ],
    },
  );

  check.vector(
    "rude-caller",
    {
      claim: "neither a changed ladder nor another controller has any effect",
      rule: 8,
      points: 3,
      polish: true,
    },
    links.slice(20, 21),
    ({ ladderKbps, kbps }) => {
      const given = [...ladderKbps];
      const [abr, other] = [new AbrController(given), new AbrController([1])];
      given.fill(7);
      watch(abr, {
        ladderKbps,
        bandwidthAt: () => {
          other.addSample(1, 1_000);
          return kbps;
        },
      });
    },
  );
});
