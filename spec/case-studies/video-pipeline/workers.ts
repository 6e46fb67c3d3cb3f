/** Scripts of what workers report, in the short notation of the statement. */
import fc from "fast-check";
import { call, type Call } from "kata/harness";
import type { Job, PipelineOptions } from "../../../katas/case-studies/video-pipeline/stub.ts";
import { NaivePipeline } from "./model.ts";

export interface Setup {
  stages: string[];
  chunks: number;
  maxAttempts: number;
}
type Move = "complete" | "fail" | "redrive" | "complete again" | "fail again";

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
  return { stage: stage!, chunk: chunk ? Number(chunk) : null, attempt: Number(attempt) };
}

/**
 * The model plays along, because a report drawn blindly would rarely name an open attempt. With
 * `scripts`, a step could only point at a job by position, and a failure should name it.
 */
export function reports(...moves: Move[]): fc.Arbitrary<{ setup: Setup; steps: Call[] }> {
  const few = fc.integer({ min: 1, max: 3 });
  return fc
    .tuple(
      fc.record({ stages: fc.constantFrom(...SHAPES), chunks: few, maxAttempts: few }),
      fc.array(fc.tuple(fc.constantFrom(...moves), fc.nat(7)), { maxLength: 40, size: "max" }),
    )
    .map(([setup, picks]) => {
      const model = new NaivePipeline(optionsOf(setup));
      const open = model.start();
      const closed: Job[] = [];
      const steps: Call[] = [call("start")];
      for (const [move, pick] of picks) {
        if (move === "redrive") {
          open.push(...model.redrive());
          steps.push(call(move));
          continue;
        }
        const pool = move.endsWith("again") ? closed : open;
        const [job] = pool.splice(pick % pool.length, 1);
        if (!job) continue;
        const method = move.startsWith("fail") ? "fail" : "complete";
        closed.unshift(job);
        open.push(...model[method](job));
        steps.push(call(method, nameOf(job)));
      }
      return { setup, steps };
    });
}
