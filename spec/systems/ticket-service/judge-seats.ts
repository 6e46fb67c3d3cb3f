import type { RequestTo, WrongAnswer } from "kata/harness/system";
import type { Service } from "../../../katas/systems/ticket-service/stub.ts";
import { firstAnswered, groupBy, seconds, SLACK_MS, wrong, type History } from "./history.ts";

const HOLD_MS = 10_000;
const STALE_MS = 3_000;
/** Under `kata serve --check`, the service and its clients have separate clocks. */
const SKEW_MS = 250;

type Hold = RequestTo<Service, "hold">;
type Buy = RequestTo<Service, "buy">;

/** The bounds of the moment at which something happened. `byMs` is Infinity if it may never have. */
interface Moment {
  readonly fromMs: number;
  readonly byMs: number;
}

/** A hold that was granted, or that may have been because its request got no answer. */
interface Claim {
  readonly request: Hold;
  readonly granted: Moment;
  /** Its expiry or its release, whichever came first. A sale overrides it. */
  readonly ended: Moment;
  readonly sold: Moment;
  readonly purchase: Buy | undefined;
}

type ClaimsBySeat = ReadonlyMap<number, readonly Claim[]>;

/** Judges the holds, the purchases and the maps of one event. */
export function* wrongSeats(history: History): Iterable<WrongAnswer> {
  const holds = groupBy(history.hold, (it) => it.args.holdId);
  const buys = groupBy(history.buy, (it) => it.args.holdId);
  const claims = claimsOf(history, holds, buys);
  const bySeat = new Map<number, Claim[]>();
  for (const claim of claims.values()) {
    for (const seat of claim.request.args.seats) {
      const rivals = bySeat.get(seat) ?? [];
      const rival = rivals.find((it) => outlasts(it, claim) && outlasts(claim, it));
      if (rival !== undefined) yield doubleBooking(seat, rival, claim);
      bySeat.set(seat, [...rivals, claim]);
    }
  }
  for (const [id, copies] of holds)
    yield* wrongHolds(copies, claims.get(id), bySeat, history.epochMs);
  for (const [id, copies] of buys) yield* wrongBuys(copies, claims.get(id));
  yield* wrongMaps(history, bySeat);
}

function claimsOf(
  { release, epochMs }: History,
  holds: ReadonlyMap<string, Hold[]>,
  buys: ReadonlyMap<string, Buy[]>,
): Map<string, Claim> {
  const releases = groupBy(release, (it) => it.args.holdId);
  const claims = new Map<string, Claim>();
  for (const [id, copies] of holds) {
    const grants = copies.filter((it) => typeof it.result === "number" || !it.isAnswered);
    const request = firstAnswered(grants) ?? grants[0];
    if (request === undefined) continue;
    const expiryMs = Number(request.result ?? Infinity) - epochMs;
    const released = momentOf(releases.get(id) ?? []);
    const sales = (buys.get(id) ?? []).filter((it) => it.result !== false);
    claims.set(id, {
      request,
      granted: momentOf(grants),
      ended: {
        fromMs: Math.min(expiryMs - SLACK_MS, released.fromMs),
        byMs: Math.min(expiryMs + SLACK_MS, released.byMs),
      },
      sold: momentOf(sales),
      purchase: firstAnswered(sales),
    });
  }
  return claims;
}

function momentOf(copies: readonly RequestTo<Service>[]): Moment {
  return {
    fromMs: copies[0]?.startMs ?? Infinity,
    byMs: Math.min(...copies.map((it) => it.endMs)),
  };
}

/** Whether a claim had certainly not given up its seats when another was granted. */
function outlasts({ purchase, ended }: Claim, other: Claim): boolean {
  return (purchase === undefined ? ended.fromMs : Infinity) > other.granted.byMs;
}

function doubleBooking(seat: number, one: Claim, other: Claim): WrongAnswer {
  const [first, second] = one.granted.byMs < other.granted.byMs ? [one, other] : [other, one];
  const { purchase } = first;
  if (
    purchase !== undefined &&
    purchase.endMs > second.granted.byMs &&
    first.ended.fromMs <= second.granted.byMs
  )
    return wrong(3, purchase, `false: seat ${seat} has gone to hold ${second.request.args.holdId}`);
  return wrong(
    2,
    second.request,
    `"taken": seat ${seat} belongs to hold ${first.request.args.holdId}`,
    "a hold on the same seat",
  );
}

function* wrongHolds(
  copies: readonly Hold[],
  claim: Claim | undefined,
  bySeat: ClaimsBySeat,
  epochMs: number,
): Iterable<WrongAnswer> {
  const askedMs = copies[0]!.startMs;
  for (const about of copies) {
    const { args, result, startMs, endMs } = about;
    if (!about.isAnswered) continue;
    if (about === claim?.request) {
      const grantedMs = Number(result) - epochMs - HOLD_MS;
      if (grantedMs < askedMs - SKEW_MS || grantedMs > endMs + SKEW_MS)
        yield wrong(
          2,
          about,
          "an expiry in 10 s",
          `an expiry in ${seconds(grantedMs + HOLD_MS - endMs)}`,
        );
    } else if (
      claim !== undefined &&
      (typeof result === "number" || claim.granted.byMs < startMs)
    ) {
      if (result !== claim.request.result)
        yield wrong(6, about, `${claim.request.result}, as the first time`);
    } else if (result === "taken") {
      // Counted from the first copy, because a service may remember its refusal.
      const mayBlock = (it: Claim): boolean =>
        it !== claim &&
        it.granted.fromMs < endMs &&
        (it.ended.byMs > askedMs || it.sold.fromMs < endMs);
      if (!args.seats.some((seat) => bySeat.get(seat)?.some(mayBlock)))
        yield wrong(about.tries > 1 ? 6 : 2, about, "a hold: no other hold has any of these seats");
    } else if (result !== "wait") {
      yield wrong(2, about, 'a time, or "taken"');
    }
  }
}

function* wrongBuys(copies: readonly Buy[], claim: Claim | undefined): Iterable<WrongAnswer> {
  const first = firstAnswered(copies);
  if (first === undefined) return;
  const { result, endMs, tries } = first;
  if (typeof result !== "boolean") yield wrong(3, first, "true or false");
  else if (claim === undefined) {
    if (result) yield wrong(3, first, "false: there is no such hold");
  } else if (result && claim.ended.byMs < copies[0]!.startMs)
    yield wrong(3, first, "false: the hold had expired or been released");
  else if (!result && claim.ended.fromMs > endMs)
    yield wrong(tries > 1 ? 6 : 3, first, "true: the hold had neither expired nor been released");
  const other = copies.find((it) => it.isAnswered && it.result !== result);
  if (other !== undefined) yield wrong(6, other, `${result}, as the first time`);
}

function* wrongMaps({ seatMap, event }: History, bySeat: ClaimsBySeat): Iterable<WrongAnswer> {
  for (const about of seatMap) {
    const { result, startMs, endMs } = about;
    if (!about.isAnswered) continue;
    if (typeof result !== "string" || result.length !== event.seatCount) {
      yield wrong(5, about, `a string of ${event.seatCount} characters`);
      continue;
    }
    for (let seat = 0; seat < result.length; seat += 1) {
      const claims = bySeat.get(seat);
      if (claims === undefined && result[seat] === ".") continue;
      const fits = (symbol: string): boolean =>
        mayShow(symbol, claims ?? [], startMs - STALE_MS, endMs);
      if (fits(result[seat]!)) continue;
      const symbols = [".", "h", "s"].filter(fits).join('" or "');
      yield wrong(5, about, `"${symbols}" for seat ${seat}`, `"${result[seat]}"`);
      break;
    }
  }
}

/** Whether a seat may have been in this state at some time between the two. */
function mayShow(symbol: string, claims: readonly Claim[], fromMs: number, toMs: number): boolean {
  if (symbol === "s") return claims.some(({ sold }) => sold.fromMs < toMs);
  if (symbol === "h")
    return claims.some(
      ({ granted, ended, sold, purchase }) =>
        granted.fromMs < toMs && (purchase === undefined ? ended : sold).byMs > fromMs,
    );
  return (
    symbol === "." &&
    !claims.some(
      ({ granted, ended, sold }) =>
        sold.byMs < fromMs || (granted.byMs < fromMs && ended.fromMs > toMs),
    )
  );
}
