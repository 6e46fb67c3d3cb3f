/** Scripts of what workers report, in the short notation of the statement. */
import fc from "fast-check";
import { call, type Call, inSwarm } from "kata/harness";
import type { Job, PipelineOptions } from "../../../katas/case-studies/video-pipeline/stub.ts";
import { NaivePipeline } from "./model.ts";

export interface Setup {
  stages: string[];
  chunks: number;
  maxAttempts: number;
}
type Move = "complete" | "fail" | "redrive" | "complete again" | "fail again";
type Picked = [move: Move | "complete astray" | "fail astray", pick: number];
type Reports = { setup: Setup; steps: Call[] };

const SHAPES = [
  ["encode[]", "package after encode"],
  ["scan[]", "encode[] after scan", "package after encode"],
  ["scan[]", "tune after scan", "encode[] after scan tune"],
  ["probe", "sd[] after probe", "hd[] after probe", "audio", "package after sd hd audio"],
  ["sd[]", "hd[]", "compare[] after sd hd", "audio", "captions after audio"],
];

export function optionsOf(setup: Setup): PipelineOptions {
  const stages = setup.stages.map((text) => {
    const [name = "", , ...needs] = text.split(" ");
    return { name: name.replace("[]", ""), perChunk: name.endsWith("[]"), needs };
  });
  return { ...setup, stages };
}

export const nameOf = ({ stage, chunk, attempt }: Job): string =>
  `${stage}${chunk === null ? "" : `[${chunk}]`}#${attempt}`;

export function jobOf(name: string): Job {
  const [, stage, chunk, attempt] = /(\w+)(?:\[(\d+)\])?#(\d+)/.exec(name)!;
  return { attempt: Number(attempt), chunk: chunk ? Number(chunk) : null, stage: stage! };
}

const NAMES = ["b", "ab", "a", "bb", "c"];
/** Any graph. The bits of a stage's number choose its needs. */
const graphs = fc
  .array(fc.tuple(fc.nat(2), fc.nat(15), fc.boolean()), { minLength: 1, maxLength: 5 })
  .map((stages) =>
    stages.map(([kind, bits, isReversed], i) => {
      const needs = NAMES.slice(0, i).filter((_, bit) => ((bits >> bit) & 1) === 0);
      const after =
        needs.length === 0 ? [] : ["after", ...(isReversed ? needs.toReversed() : needs)];
      return [`${NAMES[i]}${kind === 0 ? "" : "[]"}`, ...after].join(" ");
    }),
  );

/** Jobs that differ from an open one in one field. Most have not been issued. */
const neighborsOf = (job: Job, { stages }: PipelineOptions): Job[] => [
  { ...job, attempt: job.attempt + 1 },
  { ...job, chunk: job.chunk === null ? 0 : null },
  { ...job, chunk: (job.chunk ?? 0) + 1 },
  { ...job, stage: stages.at(-1)!.name },
  { ...job, stage: stages.at(-1)!.name, attempt: 0 },
];

/**
 * The model plays along, because a report drawn blindly would rarely name an open attempt. With
 * `scripts`, a step could only point at a job by position, and a failure should name it.
 */
function played([setup, picks]: [Setup, Picked[]]): Reports {
  const options = optionsOf(setup);
  const model = new NaivePipeline(options);
  const open = model.start();
  const closed: Job[] = [];
  const steps: Call[] = [call("start")];
  for (const [move, pick] of picks) {
    if (move === "redrive") {
      open.push(...model.redrive());
      steps.push(call(move));
      continue;
    }
    const known = move.endsWith("again") ? closed : open;
    const pool = move.endsWith("astray") ? open.flatMap((it) => neighborsOf(it, options)) : known;
    const [job] = pool.splice(pick % pool.length, 1);
    if (!job) continue;
    const method = move.startsWith("fail") ? "fail" : "complete";
    closed.unshift(job);
    open.push(...model[method](job));
    steps.push(call(method, nameOf(job)));
  }
  return { setup, steps };
}

function scriptsOf(
  stages: fc.Arbitrary<string[]>,
  max: number,
  moves: Picked[0][],
  maxPick: number,
): fc.Arbitrary<Reports> {
  const few = fc.integer({ min: 1, max });
  return fc
    .tuple(
      fc.record({ stages, chunks: few, maxAttempts: few }),
      fc.array(fc.tuple(fc.constantFrom(...moves), fc.nat(maxPick)), {
        maxLength: 40,
        size: "max",
      }),
    )
    .map(played);
}

export function reports(...moves: Move[]): fc.Arbitrary<Reports> {
  const strays: Picked[0][] = moves.includes("fail again")
    ? ["complete astray", "fail astray", "complete"]
    : [];
  return inSwarm(
    scriptsOf(fc.constantFrom(...SHAPES), 3, moves, 7),
    scriptsOf(graphs, 5, [...moves, ...strays], 59),
  );
}

/** A stage with three needs, in every mix of kinds. One job is held back until all others have completed. */
export const joins: fc.Arbitrary<Reports>[] = Array.from({ length: 16 }, (_, bits) => {
  const [a, b, c, d] = ["a", "b", "c", "d"].map((name, i) =>
    (bits >> i) & 1 ? `${name}[]` : name,
  );
  return { stages: [a!, b!, c!, `${d} after a b c`], chunks: 2, maxAttempts: 1 };
}).flatMap((setup) =>
  [0, 1, 2, 3, 4].map((held) => {
    const picks = Array.from({ length: 8 }, (_, i): Picked => ["complete", i < held ? 0 : 1]);
    return fc.constant(played([setup, picks]));
  }),
);
