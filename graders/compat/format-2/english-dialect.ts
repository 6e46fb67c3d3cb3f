import type { Dialect } from "../../designs/sheet/edit/dialect.ts";
import { capacityOf } from "../../designs/design/design.ts";
import { branchOf, timerOf } from "./read-frames.ts";

export const ENGLISH: Dialect = {
  parse: () => undefined,
  isMiss: (frame) => branchOf([frame]) === "miss",
  secondsIn: (frames) => timerOf(frames)?.seconds,
  canSay(step, to) {
    // Any message to a store or a broker is read as an operation on it.
    const isServer = ["logic", "proxy"].includes(capacityOf(to).role);
    return step === "" ? isServer : step !== "call other";
  },
  spell(step, to) {
    if (step === "relay") return "outbox";
    if (step === "send" && to.kind === "cache") return "publish";
    return step === "deliver" && capacityOf(to).role === "broker" ? "consume" : step;
  },
  comment: (text) => text,
};
