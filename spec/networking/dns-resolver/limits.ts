/** Worlds in which a resolver has to stop, or must just not. */
import { equal, within } from "kata/harness";
import type * as Stub from "../../../katas/networking/dns-resolver/stub.ts";
import { Client, type Limits } from "./client.ts";
import { chainOf } from "./inputs.ts";
import { parse, World } from "./world.ts";

interface LimitCase extends Limits {
  readonly what: string;
  readonly records?: readonly string[];
  /** For a zone, the names of its servers instead of the usual ones.  */
  readonly servers?: Readonly<Record<string, readonly string[]>>;
  /** Default: "c0.a.com A". */
  readonly questions?: readonly string[];
  readonly rcode: "NOERROR" | "SERVFAIL";
  /** Default: `maxQueries` for each question. */
  readonly mostQueries?: number;
}

const roomy = { maxQueries: 1_000, maxAliases: 1_000, rcode: "SERVFAIL", mostQueries: 12 } as const;
const deadServers = (length: number): string[] =>
  Array.from({ length }, (_, i) => `198.51.100.${i}`);

export const LIMIT_CASES: readonly LimitCase[] = [
  { what: "8 aliases", records: chainOf(8), rcode: "NOERROR" },
  { what: "9 aliases", records: chainOf(9), rcode: "SERVFAIL" },
  { what: "no alias allowed", records: chainOf(1), maxAliases: 0, rcode: "SERVFAIL" },
  {
    what: "no alias allowed, and the CNAME is wanted",
    records: chainOf(1),
    questions: ["c0.a.com CNAME"],
    maxAliases: 0,
    rcode: "NOERROR",
  },
  { what: "an alias of itself", records: ["c0.a.com CNAME 0 c0.a.com"], ...roomy },
  {
    what: "an alias into a loop of two",
    records: [
      "c0.a.com CNAME 0 c1.b.org",
      "c1.b.org CNAME 0 c2.a.com",
      "c2.a.com CNAME 0 c1.b.org",
    ],
    ...roomy,
  },
  {
    what: "both limits, too few aliases",
    records: chainOf(2),
    maxQueries: 99,
    maxAliases: 1,
    rcode: "SERVFAIL",
  },
  { what: "both limits, too few queries", maxQueries: 2, maxAliases: 9, rcode: "SERVFAIL" },
  { what: "just enough queries", maxQueries: 3, rcode: "NOERROR" },
  { what: "one query too few", maxQueries: 2, rcode: "SERVFAIL" },
  { what: "one query, for the root", maxQueries: 1, questions: [" SOA"], rcode: "NOERROR" },
  { what: "aliases share the budget", records: chainOf(2), maxQueries: 4, rcode: "SERVFAIL" },
  {
    what: "concurrent calls have a budget each",
    maxQueries: 3,
    questions: ["c0.a.com A", "b.org NS", "dns.telecom NS"],
    rcode: "NOERROR",
  },
  {
    what: "59 dead roots",
    rootServers: [...deadServers(59), "10.0.0.1"],
    questions: [" SOA"],
    rcode: "NOERROR",
  },
  { what: "70 dead roots", rootServers: deadServers(70), rcode: "SERVFAIL" },
  { what: "a server inside its own zone", servers: { "a.com": ["lost.a.com"] }, rcode: "SERVFAIL" },
  {
    what: "zones that serve each other",
    servers: { "a.com": ["x.b.org", "y.b.org"], "b.org": ["x.a.com", "y.a.com"] },
    rcode: "SERVFAIL",
  },
  {
    what: "40 aliases allowed",
    records: chainOf(40),
    maxQueries: 999,
    maxAliases: 40,
    rcode: "NOERROR",
  },
];

/** The server of a.com is at 10.0.2.1. A server of com has glue only for names in com. */
export const MIXED_SERVERS: readonly LimitCase[] = [
  ["dead.a.com", "ns.b.org"],
  ["ns.b.org", "dead.a.com"],
  ["dead.a.com", "ns.a.com"],
  ["lost.b.org", "ns.b.org"],
  ["dead.b.org", "ns.a.com"],
].map((names) => ({
  what: `a.com is served by ${names.join(" and ")}`,
  records: [
    ...chainOf(0),
    ...["dead.a.com", "dead.b.org", "ns.a.com", "ns.b.org"].map((it) => `${it} A 60 198.51.100.1`),
    ...["ns.a.com", "ns.b.org"].map((it) => `${it} A 60 10.0.2.1`),
  ],
  servers: { "a.com": names },
  rcode: "NOERROR",
}));

export async function judgeCase(Resolver: typeof Stub.Resolver, row: LimitCase): Promise<void> {
  const {
    what,
    records,
    servers = {},
    questions = ["c0.a.com A"],
    rcode,
    mostQueries,
    ...limits
  } = row;
  const world = new World({ records: records ?? chainOf(0) });
  for (const [zone, names] of Object.entries(servers)) {
    world.records = world.records.filter(({ name, type }) => name !== zone || type !== "NS");
    world.records.push(...names.map((name) => parse(`${zone} NS 3600 ${name}`)));
  }
  const client = new Client(Resolver, world, limits);
  for (const result of await client.ask(...questions)) {
    const actual = { rcode: result.rcode, hasRecords: result.records.length > 0 };
    equal(actual, { rcode, hasRecords: rcode === "NOERROR" }, what);
  }
  const most = mostQueries ?? questions.length * (limits.maxQueries ?? 60);
  within(client.sent.length, 1, most, "queries");
}
