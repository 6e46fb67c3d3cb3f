import type { RequestTo, Users, World, WrongAnswer } from "kata/harness/system";
import type { NewLink, Service } from "../../../katas/systems/url-shortener-service/stub.ts";

const STALE_MS = 3_000;
const COUNTED_MS = 5_000;
const LOSABLE_MS = 3_000;
const GENERATED_CODE = /^[0-9A-Za-z]{1,10}$/;

type Create = RequestTo<Service, "create">;
type Resolve = RequestTo<Service, "resolve">;
type Remove = RequestTo<Service, "remove">;

/** The people who create, open and remove links. */
export class Visitors implements Users {
  /** Every `create` so far, those that loaded the data included. */
  readonly creates: Create[];
  readonly #world: World<Service>;
  readonly #earlierVisits: readonly Resolve[];

  constructor(world: World<Service>, earlier: Visitors | undefined) {
    this.#world = world;
    this.creates = [...(earlier?.creates ?? [])];
    this.#earlierVisits = earlier === undefined ? [] : earlier.#world.requestsTo("resolve");
  }

  create(options: Pick<NewLink, "alias" | "tracked"> = {}, via?: number): void {
    const number = this.creates.length + 1;
    this.send({ requestId: `r${number}`, url: `https://a.test/${number}`, ...options }, via);
  }

  send(link: NewLink, via?: number): void {
    this.creates.push(this.#world.request("create", link, { via }));
  }

  replay({ method, args }: RequestTo<Service>): void {
    if (method === "create") this.send(args);
    else this.#world.request(method, args);
  }

  get codes(): string[] {
    return this.creates.flatMap(({ result }) => result ?? []);
  }

  /** The code of the n-th link, or the alias that it asked for until that is known. */
  codeOf(index: number): string {
    const create = this.creates[index];
    return create?.result ?? create?.args.alias ?? "sale";
  }

  *wrongAnswers(): Iterable<WrongAnswer> {
    const owners = new Map<string, Create>();
    yield* this.#wrongCodes(owners);
    const removes = byCode(this.#world.requestsTo("remove"));
    const resolves = this.#world.requestsTo("resolve").filter(({ isAnswered }) => isAnswered);
    // A create that was never answered may still have stored its link.
    const hasUnanswered = this.creates.some(({ isAnswered }) => !isAnswered);
    for (const resolve of resolves) {
      const { code } = resolve.args;
      const wrong = wrongUrl(resolve, owners.get(code), removes.get(code) ?? []);
      const isUnknown = !owners.has(code) && hasUnanswered;
      if (wrong !== undefined && !isUnknown) yield wrong;
    }
    yield* this.#wrongCounts(owners);
  }

  /** Fills `owners` with the first request that was given each code. */
  *#wrongCodes(owners: Map<string, Create>): Iterable<WrongAnswer> {
    const firsts = new Map<string, Create>();
    for (const about of this.creates) {
      const { args, result: code } = about;
      if (!about.isAnswered) continue;
      const actual = JSON.stringify(code) ?? "undefined";
      const first = firsts.get(args.requestId) ?? about;
      firsts.set(args.requestId, first);
      if (first.result !== code) {
        yield {
          rule: 5,
          about,
          expected: `${JSON.stringify(first.result)}, as the first time`,
          actual,
        };
      } else if (code === null && args.alias !== undefined) {
        if (this.#hasRival(about)) continue;
        const expected = `"${args.alias}", which is free: no other request was given it`;
        yield { rule: about.tries > 1 ? 5 : 2, about, expected, actual };
      } else if (
        args.alias === undefined ? !GENERATED_CODE.test(code ?? "") : code !== args.alias
      ) {
        const expected = args.alias === undefined ? "1 to 10 letters and digits" : "the alias";
        yield { rule: 1, about, expected, actual };
      }
      if (typeof code !== "string") continue;
      const owner = owners.get(code) ?? about;
      owners.set(code, owner);
      if (owner.args.requestId === args.requestId) continue;
      const last = owner.endMs > about.endMs ? owner : about;
      const both = `${actual} for both ${owner.args.requestId} and ${args.requestId}`;
      yield { rule: 2, about: last, expected: "one owner for each code", actual: both };
    }
  }

  #hasRival({ args, endMs }: Create): boolean {
    return this.creates.some(
      (other) =>
        other.args.requestId !== args.requestId &&
        other.startMs < endMs &&
        (other.isAnswered ? other.result : other.args.alias) === args.alias,
    );
  }

  *#wrongCounts(owners: ReadonlyMap<string, Create>): Iterable<WrongAnswer> {
    const asked = this.#world.requestsTo("clicks");
    if (asked.length === 0) return;
    const resolves = byCode([...this.#earlierVisits, ...this.#world.requestsTo("resolve")]);
    for (const about of asked) {
      const { args, result = 0, startMs, endMs } = about;
      if (!about.isAnswered || owners.get(args.code)?.args.tracked !== true) continue;
      const visits = resolves.get(args.code) ?? [];
      const min = visits.filter((visit) => mustBeCounted(visit, startMs)).length;
      const max = visits.reduce(
        (sum, it) => sum + (it.startMs < endMs ? possibleClicks(it) : 0),
        0,
      );
      if (result >= min && result <= max) continue;
      yield {
        rule: 7,
        about,
        expected: min === max ? `${min}` : `${min} to ${max}`,
        actual: `${result}`,
      };
    }
  }
}

function wrongUrl(
  about: Resolve,
  owner: Create | undefined,
  removes: readonly Remove[],
): WrongAnswer | undefined {
  const { result, startMs, endMs } = about;
  const wrong = (rule: number, expected: string): WrongAnswer => {
    return { rule, about, expected, actual: JSON.stringify(result) ?? "undefined" };
  };
  if (owner === undefined)
    return result === null ? undefined : wrong(3, "null: nobody has this code");
  const { url } = owner.args;
  if (result === null) {
    const mayBeGone = removes.some((it) => it.startMs < endMs && it.endMs > owner.startMs);
    if (mayBeGone || owner.endMs >= startMs) return undefined;
    return wrong(3, `"${url}", created ${Math.round(startMs - owner.endMs)} ms earlier`);
  }
  if (result !== url) return wrong(3, `"${url}"`);
  const removal = removes.find((it) => it.startMs > owner.endMs && it.endMs + STALE_MS < startMs);
  return (
    removal && wrong(4, `null: it was removed ${Math.round(startMs - removal.endMs)} ms earlier`)
  );
}

function mustBeCounted({ result, endMs, by }: Resolve, nowMs: number): boolean {
  return (
    typeof result === "string" && endMs + COUNTED_MS < nowMs && by!.diedAtMs > endMs + LOSABLE_MS
  );
}

/** Any try may have found the link, except a last one that answered `null`. */
function possibleClicks({ tries, result }: Resolve): number {
  return result === null ? tries - 1 : tries;
}

function byCode<Each extends Resolve | Remove>(requests: readonly Each[]): Map<string, Each[]> {
  const groups = new Map<string, Each[]>();
  for (const request of requests) {
    const group = groups.get(request.args.code) ?? [];
    group.push(request);
    groups.set(request.args.code, group);
  }
  return groups;
}
