/** Worked cases for `video-pipeline`: sizes and values that its generators do not reach. */
import { equal, upTo, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/case-studies/video-pipeline/stub.ts";
import { nameOf } from "./workers.ts";

export function retryCases({ VideoPipeline }: Pick<typeof Stub, "VideoPipeline">): WorkedCases {
  return {
    "chunk 1 of 12 uses up its 1,100 attempts, before and after a redrive": () => {
      const video = new VideoPipeline({
        stages: [{ name: "a", perChunk: true, needs: [] }],
        chunks: 12,
        maxAttempts: 1_100,
      });
      video.start();
      for (const i of upTo(2_200)) {
        const [job, next] = [{ stage: "a", chunk: 1, attempt: i + 1 }, [`a[1]#${i + 2}`]];
        const isLast = job.attempt % 1_100 === 0;
        equal(video.fail(job).map(nameOf), isLast ? [] : next, `jobs after failure ${i + 1}`);
        if (isLast) equal(video.redrive().map(nameOf), next, "the redrive");
      }
      equal(
        video.fail({ stage: "a", chunk: 11, attempt: 1 }).map(nameOf),
        ["a[11]#2"],
        "jobs after chunk 11 fails too",
      );
    },
  };
}
