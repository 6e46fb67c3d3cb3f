import type { BoxKind } from "../../../designs/task/capacities.ts";
import type { Box } from "../../../designs/design/design.ts";
import { ownDesign } from "../own-design.ts";
import type { UntimedEvent } from "../session-event.ts";
import type { Session } from "../session.ts";
import type { SheetView } from "../sheet-view.ts";
import { namedBoxes } from "./named-boxes.ts";

/** A question that any interviewer asks on hearing certain words. It is never scored. */
interface Pushback {
  readonly cue: RegExp;
  /** With this, the words must be about one of the candidate's boxes, for which it must hold. */
  readonly fits?: (box: Box, use: BoxUse) => boolean;
  /** `subject` is the name of that box, or else the candidate's words. */
  readonly ask: (subject: string) => string;
  readonly points: readonly string[];
  readonly answer: string;
  readonly skill: string;
}

interface BoxUse {
  readonly isCopy: boolean;
  readonly hasConsumer: boolean;
}

const DATABASES: readonly BoxKind[] = ["sql", "kv"];
/** What follows one of these in a clause is denied or only considered, and so is no claim. */
const DENIAL =
  /\b(?:no|not|never|without|instead of|rather than|avoid|skip|drop|remove|cannot|if|\w+n['’]t)\b/i;

const PUSHBACKS: readonly Pushback[] = [
  {
    cue: /\b(?:one|single|1) (?:\w+ ){0,2}(?:box|machine|database|db|instance|node)\b|\b(?:no|without) (?:backups?|replicas?|replication)\b/i,
    fits: ({ kind, copies }) => DATABASES.includes(kind) && copies === 1,
    ask: (box) =>
      `${box} has no second replica, and its disk dies tonight. What is lost, and for how long are you down?`,
    points: [
      "everything since the last backup is lost, and a restore takes hours",
      "a standby in another availability zone avoids both",
    ],
    answer:
      "With no replica, everything since the last backup is lost, and a restore takes hours. A standby in another availability zone that confirms each write loses nothing, and takes over within about a minute.",
    skill: "replication",
  },
  {
    cue: /\bexactly[ -]once\b/i,
    ask: (words) =>
      `You said "${words}". An acknowledgment gets lost. What keeps the second delivery from counting?`,
    points: [
      "delivery is at least once",
      "the receiver stores the message's ID together with its effect",
    ],
    answer:
      "Delivery is at least once. The effect happens once because the receiver stores the message's ID in the same transaction as the effect.",
    skill: "retries",
  },
  {
    cue: /\b(?:just|simply) (?:add|use) more (?:servers|machines|instances|nodes)\b|\b(?:just|simply) scale(?: (?:out|up|horizontally))?\b/i,
    ask: (words) => `You said "${words}". Which of your boxes does not get better that way?`,
    points: [
      "servers without state scale that way, but a store does not",
      "a single hot key gains nothing from more shards",
    ],
    answer:
      "Servers without state scale by adding more. A store does not: replicas add only reads, shards need the data moved, and the writes to a single hot key gain from neither.",
    skill: "bottlenecks",
  },
  {
    cue: /\b(?:redis|memcached|cache)\b/i,
    fits: ({ kind }, { isCopy }) => kind === "cache" && isCopy,
    ask: (box) => `The data behind ${box} changes. For how long can a reader see the old value?`,
    points: [
      "the write removes the cached entry",
      "that can fail, so the entry's lifetime is the real bound",
    ],
    answer:
      "I delete the entry after the write, and give it a lifetime as well. The delete can fail or lose a race with a refill, so the lifetime is the bound that I can promise.",
    skill: "caching",
  },
  {
    cue: /\b(?:kafka|sqs|rabbitmq|queue)\b/i,
    fits: ({ kind }, { hasConsumer }) => kind === "queue" && hasConsumer,
    ask: (box) =>
      `A consumer of ${box} dies halfway through a message. What happens to the message?`,
    points: [
      "it comes again, provided that it is acknowledged only after the work",
      "the work must then be safe to repeat",
    ],
    answer:
      "If it is acknowledged only after the work, another consumer gets it again. The work must therefore be safe to repeat, and a message that keeps failing goes to a dead-letter queue.",
    skill: "queues",
  },
];

/** The first pushback that a note invites, unless it has been asked. */
export function pushbackOn(
  session: Session,
  note: string,
  sheet: SheetView,
): UntimedEvent | undefined {
  const given = session.events.flatMap((it) => (it.kind === "follow-up" ? (it.answer ?? []) : []));
  for (const { cue, fits, ask, points, answer, skill } of PUSHBACKS) {
    const words = given.includes(answer) ? undefined : claimIn(note, cue);
    const subject = words && (fits === undefined ? words : boxMeant(session, note, sheet, fits));
    if (subject !== undefined)
      return { kind: "follow-up", ask: ask(subject), listenFor: points, answer, skill };
  }
  return undefined;
}

function claimIn(note: string, cue: RegExp): string | undefined {
  return note.split(/[.,;:!?]|\bbut\b/).flatMap((clause) => {
    const match = cue.exec(clause);
    return match === null || DENIAL.test(clause.slice(0, match.index)) ? [] : match[0];
  })[0];
}

/** The fitting box that the note names, or the only one. */
function boxMeant(
  session: Session,
  note: string,
  sheet: SheetView,
  fits: NonNullable<Pushback["fits"]>,
): string | undefined {
  const blueprint = ownDesign(session, sheet)?.blueprint;
  if (blueprint === undefined) return undefined;
  const hops = blueprint.routes.flatMap((route) => route.hops);
  const fitting = blueprint.design.boxes
    .filter((box) =>
      fits(box, {
        isCopy: hops.some((hop) => hop.to === box && blueprint.fallbackOf(hop) === "read"),
        hasConsumer: hops.some(({ from }) => from === box),
      }),
    )
    .map(({ name }) => name);
  const named = namedBoxes(note, blueprint.design.boxes);
  return (
    named.find((name) => fitting.includes(name)) ??
    (fitting.length === 1 && named.length === 0 ? fitting[0] : undefined)
  );
}
