import type { Box } from "../../design/design.ts";
import { findName, singular } from "../../text/names.ts";
import { isAccess } from "../reader/verb-table.ts";
import { isBroker, isClient, isStore } from "../edit/box-roles.ts";
import { readBoard } from "../edit/read-board.ts";
import { dataAt, verbFor } from "./read-operation.ts";
import { lineOf, type LinePlace } from "./step-line.ts";

const MAX_WORDS_TO_DATA = 5;
const CONSUMES =
  / (?:take|read|get|pull|pick|consume)s [\w ]*?(?:from|off) ([\w ]+?),? (?:and then|and|then)\b/i;

/** The line for a sentence that names a box or data, such as "ask Stripe for the status". Undefined if it is about the step at the place. */
export function readSentence(sentence: string, place: LinePlace): string | undefined {
  const words = sentence
    .replace(/ before (?:calling|we call) [^,]*/, "")
    .replace(/^(?:on|if it) (fail|time)\w*(?: out)?/, (_, it) =>
      it === "fail" ? "after a failure" : "after a timeout",
    )
    .replace(/^(every (?:\d+ )?\w+|after a \w+),? (.*)/i, "$2, $1")
    .replace(/^(?:(?:and|then|also|we|the|an?|wait for) )+/i, "")
    .split(/ |(?=,)/);
  const hasWorker = readBoard(place.text).boxes.some(({ kind }) => kind === "worker");
  let from: Pick<Box, "name" | "kind"> | undefined = takeBox(words, place, 1);
  if (!from && !hasWorker && words[0]?.toLowerCase() === "worker") {
    from = { name: "Worker", kind: "worker" };
    words.shift();
  }
  const said = singular(words.shift()?.toLowerCase() ?? "");
  let verb = verbFor(said);
  if (from?.kind === "external" && /webhook|call\w* ?(?:us )?back/i.test(sentence)) {
    const caller = place.diagram.steps.findLast(({ to }) => to === from.name)?.from;
    return `${from.name} -) ${takeBox(words, place)?.name ?? caller ?? ""}: call`;
  }
  const [old] = lineOf(place).parts;
  // An offset, and the outbox of a send, are techniques of the step itself.
  const isTechnique = /offset/.test(sentence) || (old?.verb === "send" && /outbox/.test(sentence));
  if (verb === undefined || isTechnique) return undefined;
  const to = takeBox(words, place);
  if (to && !isStore(to) && to.kind !== "cdn" && verb !== "reply" && verb !== "hold")
    verb = isBroker(to) ? (verb === "relay" ? verb : "send") : isClient(to) ? "push" : "call";
  const data = isAccess(verb)
    ? (takeData(words, [...dataAt(place), "outbox"]) ??
      (to && isAccess(old?.verb) ? old?.data : undefined))
    : "";
  if (data === undefined || !(data || to || verb === "push")) return undefined;
  const ends = typeof place.at === "number" ? [] : [place.at.from, place.at.to];
  const isOwnData = data === "" || lineOf(place).parts.some((it) => it.data === data);
  const isLater = /^(?:(?:and )?then|on timeout|if it)\b/.test(sentence);
  if (isOwnData && !isLater && (to ? ends.includes(to.name) : data !== "")) return undefined;
  if (to && verbFor(said) === "deliver")
    return from && `${to.name} -) ${from.name}: deliver, ${words.join(" ")}`;
  const head = from || to ? `${from?.name ?? ""} -> ${to?.name ?? ""}: ` : "";
  return `${head}${data ? said : verb} ${data}, ${data ? words.join(" ").replace(/\bfor (?=\d+ ?(?:s\b|sec|min|h))/, "TTL ") : words.join(" ")}`;
}

/** Removes "takes it from the queue and", since a consumer's first step adds its delivery. */
export function withoutDelivery(sentence: string, place: LinePlace): string {
  const source = takeBox(CONSUMES.exec(sentence)?.[1]?.split(" ") ?? [], place);
  return source && isBroker(source) ? sentence.replace(CONSUMES, "") : sentence;
}

/** Removes the data's name from the first words, as in "all pending bookings". "trip id" names a column. */
function takeData(words: string[], names: readonly string[]): string | undefined {
  for (const [at, word] of words.slice(0, MAX_WORDS_TO_DATA).entries()) {
    if (/^(?:,|with|by|on|if|only|where|and|per|it)$/i.test(word) || (at > 0 && word === "for"))
      break;
    for (const count of [2, 1]) {
      const name = findName(names, words.slice(at, at + count).join(" "));
      if (name === undefined || /^ids?$/i.test(words[at + count] ?? "")) continue;
      words.splice(at, words[at + 1] === "," ? 1 : count);
      return name;
    }
  }
  return undefined;
}

/** Removes the first name of a box from the words. A kind, or a word of the name, is enough if only one box has it. */
function takeBox(words: string[], place: LinePlace, within = words.length): Box | undefined {
  const { boxes } = readBoard(place.text);
  for (const [at, word] of words.slice(0, within).entries()) {
    const whole = boxes.find(({ name }) =>
      `${words.slice(at).join(" ")} `.toLowerCase().startsWith(`${name.toLowerCase()} `),
    );
    const [partial, other] = boxes.filter(({ name, kind }) =>
      findName([kind, ...name.replace(/\S+ (?=service|worker)/i, "").split(" ")], word),
    );
    const isOtherWord = findName(dataAt(place), word) ?? (within === 1 && verbFor(word));
    const box = whole ?? (other || isOtherWord ? undefined : partial);
    if (box === undefined || (at > 0 && word.endsWith("'s"))) continue;
    words.splice(at, whole ? box.name.split(" ").length : 1);
    return box;
  }
  return undefined;
}
