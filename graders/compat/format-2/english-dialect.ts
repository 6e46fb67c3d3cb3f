import type { Dialect } from "../../designs/sheet/edit/dialect.ts";
import { branchOf, timerOf } from "./read-frames.ts";

export const ENGLISH: Dialect = {
  isTyped: false,
  parse: () => undefined,
  isMiss: (frame) => branchOf([frame]) === "miss",
  secondsIn: (frames) => timerOf(frames)?.seconds,
  spell(step, to) {
    if (step === "relay") return "outbox";
    if (step === "send" && to.kind === "cache") return "publish";
    return step === "deliver" && to.capacity.role === "broker" ? "consume" : step;
  },
  comment: (text) => text,
};
