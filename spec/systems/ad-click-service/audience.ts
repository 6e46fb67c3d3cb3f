import type { RequestTo, Users, World, WrongAnswer } from "kata/harness/system";
import { hash32 } from "kata/kit";
import type { Click, Service } from "../../../katas/systems/ad-click-service/stub.ts";

export const MINUTE_MS = 60_000;
export const DAY_MS = 24 * 60 * MINUTE_MS;
const COUNTED_MS = 5_000;

/** One request with a click, and how old the click was when the request started. */
interface Sent {
  readonly request: RequestTo<Service, "click">;
  readonly ageMs: number;
}

/** What all copies of a click add up to. A time that never came is Infinity. */
interface Fate {
  readonly minute: number;
  mayCountFromMs: number;
  acceptedAtMs: number;
}

/** The people who click on ads, and the advertisers who read the counts. */
export class Audience implements Users {
  /** Every `click` so far, those that loaded the data included. */
  readonly sent: Sent[];
  readonly #world: World<Service>;

  constructor(world: World<Service>, earlier: Audience | undefined) {
    this.#world = world;
    this.sent = [...(earlier?.sent ?? [])];
  }

  /** Sends a new click that happened `ageMs` ago. Its ID has 16 characters and no useful order. */
  click(adId: string, ageMs = 0, via?: number): Click {
    const number = String(this.sent.length);
    const half = (seed: number): string => hash32(number, seed).toString(36).padStart(8, "c");
    const click = { clickId: half(7) + half(8), adId, atMs: this.#world.clockMs - ageMs };
    this.send(click, via);
    return click;
  }

  send(click: Click, via?: number): void {
    const ageMs = this.#world.clockMs - click.atMs;
    this.sent.push({ request: this.#world.request("click", click, { via }), ageMs });
  }

  /** Asks for an ad's total, and for the minutes that end with the minute of `untilMs`. */
  report(adId: string, minutes: number, untilMs = this.#world.clockMs, via?: number): void {
    const fromMinute = minuteOf(untilMs) - minutes + 1;
    this.#world.request("counts", { adId, fromMinute, minutes }, { via });
    this.#world.request("total", { adId }, { via });
  }

  replay({ method, args }: RequestTo<Service>): void {
    if (method === "click") this.send(args);
    else if (method === "counts") this.#world.request("counts", args);
    else this.#world.request("total", args);
  }

  *wrongAnswers(): Iterable<WrongAnswer> {
    const fates = fatesByAd(this.sent);
    const clicksOn = (adId: string): Fate[] => [...(fates.get(adId)?.values() ?? [])];
    for (const sent of this.sent) {
      const { isAnswered, args } = sent.request;
      if (isAnswered) yield* wrongAcceptance(sent, fates.get(args.adId)!.get(args.clickId)!);
    }
    for (const about of this.#world.requestsTo("counts"))
      if (about.isAnswered) yield* wrongMinutes(about, clicksOn(about.args.adId));
    for (const about of this.#world.requestsTo("total"))
      if (about.isAnswered)
        yield* wrongCount(about, about.result, clicksOn(about.args.adId), "in all");
  }
}

export function minuteOf(atMs: number): number {
  return Math.floor(atMs / MINUTE_MS);
}

function fatesByAd(all: readonly Sent[]): Map<string, Map<string, Fate>> {
  const ads = new Map<string, Map<string, Fate>>();
  for (const sent of all) {
    const { args, result, tries, startMs, endMs } = sent.request;
    const fates = ads.get(args.adId) ?? new Map<string, Fate>();
    const fate = fates.get(args.clickId) ?? {
      minute: minuteOf(args.atMs),
      mayCountFromMs: Infinity,
      acceptedAtMs: Infinity,
    };
    ads.set(args.adId, fates.set(args.clickId, fate));
    // A try that was not answered may have stored the click just before it became too old.
    if (mayAccept(sent) && (result !== false || tries > 1))
      fate.mayCountFromMs = Math.min(fate.mayCountFromMs, startMs);
    if (result === true) fate.acceptedAtMs = Math.min(fate.acceptedAtMs, endMs);
  }
  return ads;
}

/** The service may look at its clock at any moment of the request. */
function ageAtAnswerMs({ request, ageMs }: Sent): number {
  return ageMs + Math.ceil(request.endMs - request.startMs);
}

function mayAccept(sent: Sent): boolean {
  return sent.ageMs <= DAY_MS && ageAtAnswerMs(sent) >= -MINUTE_MS;
}

function* wrongAcceptance(sent: Sent, { mayCountFromMs }: Fate): Iterable<WrongAnswer> {
  const { request: about, ageMs } = sent;
  const mayRefuse = ageMs < -MINUTE_MS || ageAtAnswerMs(sent) > DAY_MS;
  if (about.result === false && mayRefuse) return;
  if (about.result === true && mayCountFromMs <= about.endMs) return;
  const age = `${Math.abs(ageMs).toLocaleString("en")} ms ${ageMs < 0 ? "ahead of the clock" : "old"}`;
  yield {
    rule: 1,
    about,
    expected: `${!mayRefuse}: the click is ${age}`,
    actual: show(about.result),
  };
}

function* wrongMinutes(about: RequestTo<Service, "counts">, clicks: Fate[]): Iterable<WrongAnswer> {
  const { args, result } = about;
  if (!Array.isArray(result) || result.length !== args.minutes) {
    yield { rule: 2, about, expected: `an array of length ${args.minutes}`, actual: show(result) };
    return;
  }
  for (const [at, count] of result.entries()) {
    const minute = args.fromMinute + at;
    const own = clicks.filter((click) => click.minute === minute);
    yield* wrongCount(about, count, own, `in minute ${minute}`);
  }
}

function* wrongCount(
  about: RequestTo<Service, "counts" | "total">,
  count: number | undefined,
  clicks: Fate[],
  where: string,
): Iterable<WrongAnswer> {
  const min = clicks.filter((it) => it.acceptedAtMs + COUNTED_MS < about.startMs).length;
  const max = clicks.filter((it) => it.mayCountFromMs < about.endMs).length;
  if (Number.isInteger(count) && count! >= min && count! <= max) return;
  const reason =
    count! < min ? "every click that was accepted over 5 s ago" : "each accepted click only once";
  yield {
    rule: about.method === "counts" ? 2 : 3,
    about,
    expected: `${min === max ? min : `${min} to ${max}`} ${where}, counting ${reason}`,
    actual: show(count),
  };
}

function show(value: unknown): string {
  return JSON.stringify(value) ?? "undefined";
}
