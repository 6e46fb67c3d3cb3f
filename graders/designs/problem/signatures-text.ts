import type { DesignTask } from "./design-parts.ts";

/** The section of a task that lists the requests which kata executes, with their inputs. Empty if there are none. */
export function signaturesText({ scenarioSetup }: DesignTask): string {
  if (scenarioSetup === undefined) return "";
  const { requests, inputs } = scenarioSetup;
  const signatures = Object.entries(requests).map(
    ([id, it]) => `- \`${id}(${it.inputs.map((name) => `:${name}`).join(", ")})\``,
  );
  const meanings = Object.entries(inputs).map(([name, { is }]) => `\`:${name}\` is ${is}.`);
  return [
    "## Requests that kata runs",
    "kata runs your statements for these, so state values and conditions.",
    signatures.join("\n"),
    meanings.join(" "),
  ].join("\n\n");
}
