/** Judges `video-pipeline` by the rules in katas/case-studies/video-pipeline/README.md. */
import { construct, defineSpec, equal, system } from "kata/harness";
import type * as Stub from "../../../katas/case-studies/video-pipeline/stub.ts";
import { retryCases } from "./cases.ts";
import { NaivePipeline } from "./model.ts";
import { jobOf, joins, nameOf, optionsOf, reports, type Setup } from "./workers.ts";

const mixed = reports("complete", "fail", "redrive", "complete again", "fail again");

defineSpec<typeof Stub>("video-pipeline", ({ VideoPipeline }, check) => {
  const pipeline = system({ VideoPipeline }, (it, setup: Setup) => {
    const video = new it.VideoPipeline(optionsOf(setup));
    const shown = (jobs: Stub.Job[]): object => ({
      jobs: jobs.map(nameOf).sort(),
      status: video.status,
    });
    // Started here, so that a script stays valid when shrinking drops its first step.
    const first = shown(video.start());
    return {
      start: () => first,
      complete: (name: string) => shown(video.complete(jobOf(name))),
      fail: (name: string) => shown(video.fail(jobOf(name))),
      redrive: () => shown(video.redrive()),
    };
  });
  const likeNaive = pipeline.against({ VideoPipeline: NaivePipeline });

  check.model(
    "fan-out-and-join",
    {
      claim: "a job is issued as soon as all that it needs has completed",
      rule: [1, 2, 6],
      points: 30,
      once: joins,
    },
    reports("complete"),
    likeNaive,
  );
  check.model(
    "dead-jobs",
    {
      claim: "a job that keeps failing is set aside, and the others go on",
      rule: [3, 6],
      points: 20,
    },
    reports("fail", "complete"),
    likeNaive,
  );
  check.model(
    "redrive",
    {
      claim: "a redrive gives only the dead jobs a new round of attempts",
      rule: 4,
      points: 18,
      cases: retryCases({ VideoPipeline }),
    },
    reports("fail", "fail", "complete", "redrive"),
    likeNaive,
  );
  check.model(
    "matches-model",
    {
      claim: "only the first report of an attempt counts",
      rule: [2, 3, 4, 5],
      points: 20,
      runs: 200,
    },
    mixed,
    likeNaive,
  );

  check.vector(
    "long-film",
    { claim: "every job of a long film runs once, in a valid order", rule: [1, 2], points: 5 },
    [
      {
        stages: ["probe", "encode[] after probe", "package after encode"],
        chunks: 5_000,
        maxAttempts: 1,
      },
    ],
    (setup) => {
      const video = new VideoPipeline(optionsOf(setup));
      const [last, ...others] = video.start().flatMap((job) => video.complete(job));
      equal(others.length + 1, setup.chunks, "jobs after the probe");
      equal(
        others.flatMap((job) => video.fail(job)),
        [],
        "retries, when all chunks but one fail",
      );
      equal(
        video.redrive().flatMap((job) => video.complete(job)),
        [],
        "jobs, with one chunk missing",
      );
      equal(video.complete(last!).map(nameOf), ["package#1"], "jobs after the last chunk");
    },
  );

  check.refuses(
    "bad-input",
    { claim: "a bad number or list of stages is a RangeError", rule: 8, points: 4, polish: true },
    {
      given: () => ({ VideoPipeline }),
      RangeError: [
        ...[0, 1.5].flatMap((bad) => [{ chunks: bad }, { maxAttempts: bad }]),
        ...[["a", "a"], ["a after a"], ["a after b", "b"]].map((stages) => ({ stages })),
      ].map((bad) =>
        construct(
          "VideoPipeline",
          optionsOf({ stages: ["a[]"], chunks: 1, maxAttempts: 1, ...bad }),
        ),
      ),
    },
  );
  check.rudeCaller(
    "rude-caller",
    { claim: "only calls change a pipeline", rule: 8, points: 3, runs: 25, polish: true },
    mixed,
    pipeline,
  );
});
