import type { DeepDive } from "../../../../designs/task/interview-parts.ts";
import type { System } from "../../../../designs/task/system.ts";
import type { SessionEvent } from "../../session-event.ts";
import type { Session } from "../../session.ts";

const BOX_PREFIX = "box.";
const MAX_TOPICS = 4;

/** The hard parts of a system. Where its definition names none, each of its main requests is one. */
export function diveTopics({ deepDives, design }: System): readonly DeepDive[] {
  const { requests = {}, coreRequests = Object.keys(requests) } = design ?? {};
  return (
    deepDives ??
    coreRequests.slice(0, MAX_TOPICS).map((id) => ({
      id,
      title: requests[id]?.label ?? id,
      about: [`request.${id}`],
    }))
  );
}

/** A box of the candidate's own design, as a topic. */
export function boxTopic(name: string): DeepDive {
  return { id: BOX_PREFIX + name, title: name, about: [] };
}

export function boxOf({ id }: DeepDive): string | undefined {
  return id.startsWith(BOX_PREFIX) ? id.slice(BOX_PREFIX.length) : undefined;
}

/** The round's first deep dive, once its topic is settled. */
export function deepDiveOf({
  events,
}: Session): (SessionEvent & { readonly kind: "deep-dive" }) | undefined {
  return events.find((it) => it.kind === "deep-dive");
}

export function topicWithId(system: System, id: string, title: string): DeepDive {
  return diveTopics(system).find((it) => it.id === id) ?? { id, title, about: [] };
}
