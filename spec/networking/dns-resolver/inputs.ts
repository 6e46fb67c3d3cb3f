/** Worlds and questions of `dns-resolver`. */
import fc from "fast-check";
import type { Layout } from "./world.ts";

interface Scenario extends Layout {
  /** Each as "name type". */
  readonly questions: readonly string[];
}

export const HOSTS = ["www.a.com", "x.y.a.com", "www.sub.a.com", "www.b.org", "aa.com"];
const NAMES = [...HOSTS, "y.a.com", "a.com", "no.www.a.com"];
const ttls = fc.constantFrom(60, 1, 0, 600);

function recordsOf(name: string): fc.Arbitrary<string[]> {
  const sets = fc.subarray([
    "A # 192.0.2.9",
    "A # 192.0.2.1",
    "TXT # Some Text",
    "MX # 10 Mail.a.com.",
  ]);
  const aliases = fc.constantFrom(...NAMES).map((target) => [`CNAME # ${target}`]);
  return fc
    .tuple(fc.oneof({ withCrossShrink: true }, sets, aliases), ttls)
    .map(([records, ttl]) => records.map((it) => `${name} ${it.replace("#", `${ttl}`)}`));
}

const questions = fc.oneof(
  { weight: 3, arbitrary: fc.constantFrom(...HOSTS).map((name) => `${name} A`) },
  {
    weight: 3,
    arbitrary: fc
      .tuple(fc.constantFrom(...NAMES), fc.constantFrom("A", "TXT", "MX", "CNAME", "NS"))
      .map((parts) => parts.join(" ")),
  },
  {
    weight: 1,
    arbitrary: fc.constantFrom(" SOA", " NS", "a.com NS", "sub.a.com SOA", "ns1.a.com A"),
  },
);

export const scenarios: fc.Arbitrary<Scenario> = fc.record({
  records: fc.tuple(...HOSTS.map(recordsOf)).map((all) => all.flat()),
  hosted: fc.subarray(["a.com", "sub.a.com", "b.org", "org"]),
  questions: fc.array(questions, { minLength: 1, maxLength: 6 }),
});

/** c0.a.com is an alias of c1.a.com, and so on; the last name has an address. */
export function chainOf(aliases: number): string[] {
  const links = Array.from({ length: aliases }, (_, i) => `c${i}.a.com CNAME 60 c${i + 1}.a.com`);
  return [...links, `c${aliases}.a.com A 60 192.0.2.1`];
}

/** Records of the example in RFC 1034, section 6. Here the root serves them all. */
export const RFC_1034: Scenario = {
  records: [
    "sri-nic.arpa A 86400 26.0.0.73",
    "sri-nic.arpa A 86400 10.0.0.51",
    "sri-nic.arpa MX 86400 0 SRI-NIC.ARPA.",
    "usc-isic.arpa CNAME 86400 c.isi.edu",
    "c.isi.edu A 86400 10.0.0.52",
  ],
  questions: [
    "sri-nic.arpa A",
    "sri-nic.arpa MX",
    "sri-nic.arpa NS",
    "usc-isic.arpa A",
    "usc-isic.arpa CNAME",
  ],
};

/** The servers of com have no glue for a.com. */
export const HOSTED: Scenario = {
  records: ["www.a.com A 60 192.0.2.1"],
  hosted: ["a.com"],
  questions: ["www.a.com A"],
};
