import type { Blueprint } from "../../calculate/blueprint.ts";

/**
 * A generic design that should fail: a balancer, one service, a cache, sharded SQL and object storage, with all steps
 * synchronous and in every region. `way` is the index into each request's `ways`.
 */
export function stockDesign(blueprint: Blueprint, way: number): string {
  const keys = Object.values(blueprint.task.data).flatMap(({ shardKeys }) =>
    Object.keys(shardKeys).slice(0, 1),
  );
  const taken = Object.values(blueprint.task.requests).flatMap(({ ways }) =>
    Object.keys(ways.at(way) ?? {}),
  );
  const requests = Object.entries(blueprint.task.requests).flatMap(
    ([id, { ways, counts, devices }]) => {
      const feeding = Object.keys(counts).filter(
        (step) => step.startsWith("write") && taken.includes(step.replace("write", "read")),
      );
      const steps = [...Object.keys(ways.at(way) ?? {}), ...feeding];
      const verb = steps.includes("hold") ? "hold" : "request";
      const calls = [
        `Stock client->>Stock balancer: ${verb}`,
        `Stock balancer->>Stock API: ${verb}`,
        ...steps.flatMap((step) => callsFor(blueprint, step)),
      ];
      const polls = devices !== undefined && verb !== "hold";
      return [`### ${id}`, "```", ...(polls ? ["loop every 5 s", ...calls, "end"] : calls), "```"];
    },
  );
  const kinds = {
    client: "client",
    phone: "client",
    balancer: "balancer",
    API: "service",
    cache: "cache",
    files: "object",
    provider: "external",
    queue: "queue",
  };
  return [
    "## Boxes",
    ...Object.entries(kinds).map(([name, kind]) => `| Stock ${name} | ${kind} | | | | | all |`),
    `| Stock DB | sql | | | | ${keys.join(", ")} | all |`,
    "## Requests",
    ...requests,
    "## Background jobs",
  ].join("\n");
}

function callsFor(blueprint: Blueprint, step: string): string[] {
  const [verb, name = ""] = step.split(" ");
  const to = (box: string): string => `Stock API->>Stock ${box}: ${step}`;
  const store = blueprint.data(name).isFile ? "files" : "DB";
  const calls: Readonly<Record<string, string[]>> = {
    read: store === "DB" ? [to("cache"), to(store)] : [to(store)],
    write: [to(store)],
    work: [to("API")],
    call: [to("provider")],
    visit: [`Stock client->>Stock provider: call ${name}`],
    push: ["Stock API-)Stock phone: push"],
    send: [to("queue")],
  };
  return calls[verb ?? ""] ?? [];
}
