import { awkward, equal, upTo, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/apis/grpc-framing/stub.ts";

export function keptCases({ FrameDecoder }: Pick<typeof Stub, "FrameDecoder">): WorkedCases {
  return {
    "the receiver keeps 12,000 payloads of 200 bytes": () => {
      const kept: Uint8Array[] = [];
      const decoder = new FrameDecoder({
        maxMessageBytes: 200,
        onFrame: ({ payload }) => kept.push(payload),
      });
      for (const i of upTo(awkward.PAST_CAPS.batch))
        decoder.push(new Uint8Array(205).fill(200, 4).fill(i % 251, 5));
      equal(kept.length, awkward.PAST_CAPS.batch, "the number of frames");
      for (const [i, payload] of kept.entries())
        equal(payload[0], i % 251, `the first byte of payload ${i}, once all have arrived`);
    },
  };
}
