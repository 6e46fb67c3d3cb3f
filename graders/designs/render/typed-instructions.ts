import type { DesignTask } from "../definition/design-parts.ts";
import type { Instructions } from "../document/instructions.ts";

export const TYPED_INSTRUCTIONS: Instructions = {
  partials: { steps: "typed-steps", copies: "typed-copies" },
  workMessage: (work) => `work ${work}`,
  salting: "[route=salted]",
  onTask,
  onDevices: ({ wokenBy }) =>
    `If the devices keep a connection open, draw how \`${wokenBy}\` finds the machine that holds the connection.`,
  onContested: (data) => `Two requests may want the same ${data.join(" or ")} at once.`,
  onMustFollow: (steps) =>
    `Once this request has stored anything, a crash must not make it skip ${steps.map((it) => `\`${it}\``).join(" or ")}, if you have that step.`,
};

function onTask({ data, provider }: DesignTask): string[] {
  const keys = Object.entries(data).flatMap(([id, { shardKeys }]) => {
    const names = Object.keys(shardKeys).toSorted();
    return names.length === 0 ? [] : `${id} by ${names.map((it) => `\`${it}\``).join(" or ")}`;
  });
  return [
    provider &&
      `${provider.once === undefined ? "" : "No call may take effect twice. "}\`call [timeout=5s]\` limits the wait. Any other third party is \`call other\`.`,
    "Even if a server crashes, each write must reach every database and index that needs it, unless the table above says that the data may be lost.",
    keys.length > 0 &&
      `You can shard ${keys.join("; ")}; and any data by \`time\`. If the tables of one store use different shard keys, name each key, like \`notes by userID, tags by name\`.`,
  ].filter((it) => typeof it === "string");
}
