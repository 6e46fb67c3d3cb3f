import type { Blueprint } from "../../calculate/blueprint.ts";
import type { Calculation } from "../../calculate/calculation.ts";
import { familyOf, RULE_MESSAGES } from "../../rules/look-up.ts";
import type { Diagnostic } from "../../text/diagnostic.ts";
import { withoutPeriod } from "../../text/without-period.ts";
import { withstoodChecks } from "../advice/withstood-events.ts";
import type { DesignVerdict } from "../verdict/design-verdict.ts";
import { inOwnWords } from "../verdict/in-own-words.ts";
import { messageOf } from "../wording/word.ts";
import type { Failure } from "./failures.ts";
import { isTakenOnTrust } from "./fixed.ts";
import { placeOf } from "./place.ts";

/** The events that are worth telling, the most telling first. An incident goes by its title. */
const EVENTS: Readonly<Record<string, string | undefined>> = {
  incident: undefined,
  peak: "The peak",
  region: "A lost region",
  zone: "A lost zone",
  race: "Two requests racing",
  crash: "A crash midway",
  retry: "A repeated request",
  hotKey: "A hot key",
  slowProvider: "A slow provider",
  coldCache: "An empty cache",
  machine: "A dead machine",
};

/** The events in which a finding of another check goes wrong. A task's own flaw can be about any of three. */
const ALSO_LOST: Readonly<Record<string, readonly string[]>> = {
  "known-flaw": ["race", "retry", "crash"],
  "unique-key-across-shards": ["race", "retry"],
  "identity-not-unique": ["race", "retry"],
  "no-key-refuses-duplicate": ["retry"],
  "operation-unsafe-to-retry": ["retry"],
  "duplicate-marked-too-early": ["retry", "crash"],
  "username-not-unique": ["race"],
  "id-collision": ["race"],
  "regions-conflict": ["race"],
  "transaction-across-shards": ["crash"],
  "sent-before-stored": ["crash"],
  "write-not-durable": ["machine", "zone"],
  "single-machine-loses-data": ["zone"],
  "single-machine-loses-messages": ["zone"],
  "single-machine-stops-request": ["zone"],
  "write-not-replicated": ["region"],
  "hot-partition": ["hotKey"],
  "hot-shard": ["hotKey"],
};
const LOST_BY_SKILL: Readonly<Record<string, readonly string[]>> = {
  races: ["race"],
  retries: ["retry", "crash"],
  queues: ["crash"],
};

/** What a design has survived by its author's own doing, in a few words each. */
export function survivedBy(
  design: DesignVerdict,
  calculation: Calculation,
  failures: readonly Failure[],
): string[] {
  const { questions } = calculation.blueprint.task;
  const lost = failures.flatMap(({ finding: { rule, check } }) => {
    const { skill = "" } = questions[check.replace("question.", "")] ?? RULE_MESSAGES[rule] ?? {};
    const family = familyOf(check);
    // The failure of one such event says nothing against the others.
    if (family in EVENTS) return ALSO_LOST[rule] ?? [];
    return ALSO_LOST[rule] ?? LOST_BY_SKILL[skill] ?? [];
  });
  const checks = (design.isComputed ? withstoodChecks(design, calculation) : []).filter(
    ({ id }) => !lost.includes(familyOf(id)) && !isTakenOnTrust(design, id),
  );
  return Object.entries(EVENTS).flatMap(([family, phrase]) =>
    checks.filter(({ id }) => familyOf(id) === family).map(({ label }) => phrase ?? `“${label}”`),
  );
}

/** Where kata has taken the author's word. Tables come first, since a request cannot work without its data. */
const TRUSTED = [
  "data-not-checked",
  "stand-in-not-checked",
  "lookup-not-checked",
  "api-answer-not-checked",
  "flaw-not-checked",
  "retry-condition-not-checked",
  "finishing-job-not-checked",
  "answer-not-checked",
];

/** What a verdict takes on trust, in a few words each. */
export function trustedIn({ notChecked }: DesignVerdict, blueprint: Blueprint): string[] {
  const items = TRUSTED.flatMap((id) => notChecked.filter(({ rule }) => rule === id));
  return [...new Set(inOwnWords(blueprint, items).map(shortText))];
}

/** What a verdict says nothing about, in a few words each. */
export function uncheckedIn({ notChecked }: DesignVerdict, blueprint: Blueprint): string[] {
  const texts = new Set(inOwnWords(blueprint, notChecked).map(shortText));
  for (const { name, data = "", basis } of blueprint.design.ownNames?.all ?? [])
    if (basis === "use") texts.add(`Whether “${name}” holds ${blueprint.data(data).label}`);
  return [...texts];
}

/** The boxes that the unchecked items name. kata's sizes are left out, since they would mark most of the board. */
export function uncheckedBoxes({ notChecked }: DesignVerdict, blueprint: Blueprint): string[] {
  const items = notChecked.filter(({ rule }) => rule !== "sizes-not-checked");
  return [...new Set(items.flatMap((item) => placeOf(blueprint, item, undefined).box ?? []))];
}

function shortText(item: Diagnostic): string {
  switch (item.rule) {
    case "events-not-checked":
      return "Load and failures, until the requests work";
    case "request-not-checked":
      return `“${item.params.request}”`;
    case "incident-not-checked":
    case "incident-strikes-nothing":
      return `“${item.params.title}”`;
    case "finishing-job-not-checked":
      return "Whether your job finishes the work after a crash";
    case "stand-in-not-checked":
      return `What takes the place of a step in ${item.params.request}`;
    case "data-not-checked":
      return `Whether you store all that the ${item.params.data} need`;
    case "sizes-not-checked":
      return "The sizes that kata chose";
    case "own-answer-not-checked":
      return "Your own answer to a question";
    case "answer-not-checked":
      return item.params.promise
        ? `Whether ${item.params.promise}`
        : `Your answer to “${item.params.question}”`;
    default:
      return withoutPeriod(messageOf(item).what);
  }
}
