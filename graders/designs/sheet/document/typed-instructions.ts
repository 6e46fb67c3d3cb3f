import type { DesignTask } from "../../task/design-parts.ts";
import type { Instructions } from "./instructions.ts";

export const TYPED_INSTRUCTIONS: Instructions = {
  partials: { steps: "typed-steps", copies: "typed-copies" },
  workMessage: (work) => `work ${work}`,
  salting: "[route=salted]",
  onProvider:
    "`call` goes to the provider, and `call other` to any other third party. `call [timeout=5s]` limits the wait.",
  onTask,
  onDevices: ({ wokenBy }) =>
    `If devices keep a connection open, show how the \`${wokenBy}\` request finds the server that a device is connected to.`,
  onContested: (data) =>
    `Two requests may try to change the same row of ${alternatives(data)} at the same moment.`,
  onMustFollow:
    "If a server crashes after this request has stored something, the rest of the request's work must still get done.",
};

function onTask({ data }: DesignTask): string[] {
  const keys = Object.entries(data).flatMap(([id, { shardKeys }]) => {
    const names = Object.keys(shardKeys).toSorted();
    return names.length === 0 ? [] : `You can partition \`${id}\` by ${alternatives(names)}.`;
  });
  return [
    "Even if a server crashes, each write must reach every database and index that needs it, unless losing that data does no harm.",
    keys.length > 0 &&
      `${keys.join(" ")} Any data can also be partitioned by \`time\`. If the tables of one store have different partition keys, name each key, like \`notes by userID, tags by name\`.`,
  ].filter((it) => typeof it === "string");
}

/** "`a`, `b` or `c`" */
function alternatives(names: readonly string[]): string {
  return names
    .map((it) => `\`${it}\``)
    .join(", ")
    .replace(/, (?=[^,]*$)/, " or ");
}
