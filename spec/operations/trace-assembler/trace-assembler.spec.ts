/** Judges `trace-assembler` by the rules in katas/operations/trace-assembler/README.md. */
import fc from "fast-check";
import { arg, awkward, callAt, defineSpec, equal, inSwarm, scripts, system } from "kata/harness";
import type * as Stub from "../../../katas/operations/trace-assembler/stub.ts";
import { crowdCases, pathCases } from "./cases.ts";
import { naivePath, NaiveSampler } from "./model.ts";

type Setup = Omit<Stub.SamplerOptions, "clock">;
type Row = Omit<Stub.Span, "traceId" | "failed">;

const row = (spanId: string, parentId: string | null, startMs: number, endMs: number): Row => ({
  spanId,
  parentId,
  startMs,
  endMs,
});
const spanOf = (it: Row): Stub.Span => ({ traceId: "t", ...it, failed: false });
const ROOT = row("a", null, 2, 12);
const IDS = "aebgchdfi";

/** A root and up to 8 spans, shuffled. Each hangs under one of the first `parents` spans. */
function trees(parents: number, minMs: number, maxMs: number): fc.Arbitrary<Row[]> {
  const time = fc.integer({ min: minMs, max: maxMs });
  return fc
    .array(fc.tuple(fc.nat(parents - 1), time, time, fc.nat(8)), { maxLength: 8 })
    .map((drawn) => {
      const rows = [ROOT];
      for (const [i, [parent, a, b, place]] of drawn.entries())
        rows.splice(
          place,
          0,
          row(IDS[i + 1]!, IDS[Math.min(parent, i)]!, Math.min(a, b), Math.max(a, b)),
        );
      return rows;
    });
}

/** Swarm runs cross time 0, with IDs that a locale or a number would order differently. */
function varied(usual: fc.Arbitrary<Row[]>): fc.Arbitrary<Row[]> {
  const rename = (id: string): string =>
    ["r", "a", "B", "10", "9", "A", "é", "f", "aa"][IDS.indexOf(id)]!;
  return inSwarm(
    usual,
    usual.map((rows) =>
      rows.map((it) =>
        row(rename(it.spanId), it.parentId && rename(it.parentId), it.startMs - 7, it.endMs - 7),
      ),
    ),
  );
}

const chain = Array.from({ length: 300 }, (_, i) =>
  row(`s${i}`, i === 0 ? null : `s${i - 1}`, 1.7e12 + i, 1.7e12 + 300),
);

const addOf = (traceIds: string[], spanIds: string[]) =>
  arg.options({
    traceId: arg.wide(traceIds, awkward.key()),
    spanId: arg.wide(spanIds, awkward.key()),
    parentId: [null, "p"],
    startMs: [1],
    endMs: [6, 5, 1],
    failed: [false, false, true],
  });
const mixed = scripts<Setup>({
  setup: {
    waitMs: arg.wide([10, 0, 3], awkward.timeMs(0, 1e10)),
    slowMs: arg.wide([5, 100], awkward.count(0, 9)),
  },
  writes: { add: [4, addOf(["t", "u", "7"], ["a", "b", "1"])] },
  reads: { flush: [2] },
  gapsMs: [0, 1, 9, 10, 3],
  maxSize: 300,
  stories: ["traceId", "spanId"].map((id) => ({
    setup: { waitMs: 1, slowMs: 5 },
    steps: [
      ...Array.from({ length: 300 }, (_, i) =>
        callAt(0, "add", { ...spanOf(ROOT), [id]: `n${i}` }),
      ),
      callAt(1, "flush"),
    ],
  })),
});

defineSpec<typeof Stub>("trace-assembler", ({ TailSampler, criticalPath }, check) => {
  const sampler = system(
    { TailSampler },
    (it, setup: Setup, { clock }) => new it.TailSampler({ ...setup, clock }),
    { ignores: ["add"] },
  );
  const likeNaive = sampler.against({ TailSampler: NaiveSampler });
  const show = (path: Stub.Segment[] | null): string[] | null =>
    path && path.map(({ spanId, startMs, endMs }) => `${spanId} ${startMs}–${endMs}`);
  const judgePath = (rows: Row[]): void =>
    equal(show(criticalPath(rows.map(spanOf))), show(naivePath(rows.map(spanOf))), "the path");

  check.model(
    "matches-model",
    {
      claim: "after its wait, a slow or failed trace comes out once and whole",
      rule: [1, 2, 3],
      points: 35,
      swarmRuns: 60,
      cases: crowdCases({ TailSampler }),
    },
    mixed,
    likeNaive,
  );

  check.property(
    "last-to-finish",
    {
      claim: "the path goes back through the children that the parent waited for",
      rule: 6,
      points: 27,
      cases: pathCases({ criticalPath }),
      runs: 200,
    },
    varied(trees(1, 2, 12)),
    judgePath,
  );

  check.property(
    "nested-and-skewed",
    {
      claim: "the path descends into each child, clipped to its parent",
      rule: [5, 6],
      points: 20,
      runs: 300,
      once: [fc.constant(chain)],
    },
    varied(trees(4, 0, 14)),
    judgePath,
  );

  check.vector(
    "incomplete",
    { claim: "a trace with a gap or two roots has no path", rule: 4, points: 10 },
    [[], [row("b", "a", 3, 4)], [ROOT, row("c", "b", 3, 4)], [ROOT, row("b", null, 3, 4)]],
    (rows) => equal(criticalPath(rows.map(spanOf)), null, "the path"),
  );

  check.vector(
    "odd-ids",
    {
      claim: "any string is an ID, and a path leaves its spans as they are",
      rule: 8,
      points: 4,
      polish: true,
    },
    ["", "__proto__", "null"],
    (id) => {
      const rows = [row("b", id, 1, 3), row(id, null, 2, 9), row("c", id, 5, 12)];
      judgePath(rows);
      const trace = (): Stub.Span[] => rows.map((it) => ({ ...spanOf(it), traceId: id }));
      const lent = trace();
      criticalPath(lent);
      equal(lent, trace(), "the spans after criticalPath");
      const made = new TailSampler({ clock: { now: () => 0 }, waitMs: 0, slowMs: 1 });
      for (const span of lent) made.add(span);
      equal(made.flush(), [trace()], "the sampled traces");
    },
  );

  check.rudeCaller(
    "rude-caller",
    {
      claim: "only calls change a sampler",
      rule: 8,
      points: 4,
      cases: {
        "one of two samplers gets a slow span": () => {
          const options = { clock: { now: () => 0 }, waitMs: 0, slowMs: 1 };
          const [first, second] = [new TailSampler(options), new TailSampler(options)];
          first.add(spanOf(ROOT));
          equal(
            [second.flush(), first.flush()],
            [[], [[spanOf(ROOT)]]],
            "the other's flush, then its own",
          );
        },
      },
      runs: 35,
      swarmRuns: 0,
      polish: true,
    },
    mixed.withoutSweep(),
    sampler,
  );
});
