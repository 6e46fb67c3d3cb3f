/** Judges `secret-lease` by the rules in katas/security/secret-lease/README.md. */
import { arg, awkward, call, defineSpec, equal, scripts, system } from "kata/harness";
import { VirtualScheduler } from "kata/kit";
import type * as Stub from "../../../katas/security/secret-lease/stub.ts";
import { crowdCases } from "./cases.ts";
import { NaiveVault } from "./model.ts";

interface Setup {
  rootTtlMs: number;
  ttlMs: number;
  maxTtlMs: number;
  retryMs: number;
  failures: number;
}

/** Gives tokens and leases short names, and logs each step's calls of `destroy` in a fixed order. */
function drive({ SecretVault }: typeof Stub, setup: Setup, log: (text: string) => void) {
  const { rootTtlMs, failures, ...durations } = setup;
  const scheduler = new VirtualScheduler();
  const tries = new Map<string, number>();
  const calls: string[] = [];
  const outage = new Error("The backend is down.");
  let down = false;
  const backend = {
    create() {
      if (down) throw outage;
      const secret = `s${tries.size + 1}`;
      tries.set(secret, 0);
      return secret;
    },
    destroy(secret: string) {
      const fails = tries.get(secret)! < failures;
      tries.set(secret, tries.get(secret)! + 1);
      calls.push(`destroy(${secret}) at ${scheduler.now()} ms${fails ? " throws" : ""}`);
      if (fails) throw outage;
    },
  };
  const vault = new SecretVault({ ...durations, scheduler, backend });
  const ids = new Map([["t0", vault.login(rootTtlMs)!]]);
  const idOf = (name: string) => ids.get(name) ?? "unknown";
  let logins = 0;
  function logged<T>(answer: T): T {
    for (const text of calls.splice(0).toSorted()) log(text);
    return answer;
  }
  return {
    login(ttlMs: number, parent?: string) {
      const id = vault.login(ttlMs, parent && idOf(parent));
      if (id !== null) ids.set(`t${++logins}`, id);
      return logged(id === null ? null : `t${logins}`);
    },
    issue(token: string) {
      const lease = vault.issue(idOf(token));
      if (lease) ids.set(lease.secret, lease.id);
      return logged(lease && { secret: lease.secret, expiresAt: lease.expiresAt });
    },
    issueWhileDown(token: string) {
      down = true;
      try {
        return logged(vault.issue(idOf(token)));
      } catch (error) {
        return logged(error === outage ? "throws the backend's error" : "throws another error");
      } finally {
        down = false;
      }
    },
    renew: (lease: string, incrementMs: number) => logged(vault.renew(idOf(lease), incrementMs)),
    revoke: (lease: string) => logged(vault.revoke(idOf(lease))),
    revokeToken: (token: string) => logged(vault.revokeToken(idOf(token))),
    wait: (ms: number) => logged(scheduler.advanceSync(ms)),
    get timers() {
      return scheduler.pending;
    },
  };
}

const SETUP = { rootTtlMs: 100, ttlMs: 5, maxTtlMs: 10, retryMs: 3, failures: 0 };
const LONG_MS = 2 ** 39;
const token = ["t0", "t1", "t0", "t1", "t2"];
const lease = ["s1", "s1", "s2", "s3"];

const mixed = scripts<Setup>({
  setup: {
    rootTtlMs: arg.wide([100, 8], awkward.count(1, 2 ** 40)),
    ttlMs: arg.wide([5, 10], awkward.count(1, 10)),
    maxTtlMs: arg.wide([10, 20], awkward.count(10, 2 ** 40)),
    retryMs: arg.wide([3, 1], awkward.count(1, 100)),
    failures: [0],
  },
  writes: {
    issue: [6, token],
    login: [4, arg.wide([200, 4, 12], awkward.count(1, 2 ** 40)), arg.optional(token)],
    renew: [4, lease, arg.wide([6, 1, 50], awkward.count(1, 2 ** 40))],
    revoke: [2, lease],
    revokeToken: [2, token],
    issueWhileDown: [1, token],
  },
  reads: { wait: [5, [5, 1, 3, 30]] },
});

const times = <T>(count: number, make: (i: number) => T) =>
  Array.from({ length: count }, (_, i) => make(i));
const family = [call("login", 200, "t0"), call("login", 200, "t1"), call("issue", "t2")];
const trees = [
  { setup: SETUP, steps: [...family, call("revokeToken", "t0"), call("issue", "t2")] },
  { setup: { ...SETUP, rootTtlMs: 4 }, steps: [...family, call("wait", 4), call("issue", "t2")] },
];
const large = [
  { setup: { ...SETUP, failures: 40 }, steps: [call("issue", "t0"), call("wait", 200)] },
  {
    setup: { ...SETUP, rootTtlMs: 2 * LONG_MS, maxTtlMs: LONG_MS },
    steps: [
      call("issue", "t0"),
      call("renew", "s1", LONG_MS),
      call("wait", LONG_MS - 1),
      call("issue", "t0"),
      call("wait", 9),
    ],
  },
  {
    setup: SETUP,
    steps: [
      ...times(300, (i) => call("login", 50, `t${i}`)),
      call("issue", "t300"),
      ...times(300, () => call("issue", "t0")),
      call("revokeToken", "t0"),
    ],
  },
  { setup: { ...SETUP, failures: 1_100 }, steps: [call("issue", "t0"), call("wait", 4_000)] },
  {
    setup: { ...SETUP, failures: 1, retryMs: LONG_MS },
    steps: [call("issue", "t0"), call("wait", 2 * LONG_MS)],
  },
];

defineSpec<typeof Stub>("secret-lease", ({ SecretVault }, check) => {
  const likeNaive = system({ SecretVault }, (it, setup: Setup, { log }) =>
    drive(it, setup, log),
  ).against({ SecretVault: NaiveVault });

  check.model(
    "expiry",
    {
      claim: "a secret is destroyed once, when its lease expires or is revoked",
      rule: [2, 5],
      points: 20,
    },
    mixed.only("issue", "revoke", "wait"),
    likeNaive,
  );

  check.model(
    "renewal",
    { claim: "a renewal counts from now, has two limits and never shortens", rule: 3, points: 20 },
    mixed.only("issue", "renew", "wait"),
    likeNaive,
  );

  check.model(
    "cascade",
    {
      claim: "nothing outlives a token above it",
      rule: [1, 4, 5],
      points: 25,
      cases: crowdCases({ SecretVault }),
    },
    mixed.only("issue", "login", "revokeToken", "wait").with({ stories: trees }),
    likeNaive,
  );

  check.model(
    "matches-model",
    {
      claim: "every secret is destroyed in the end, even if the backend fails",
      rule: [2, 6],
      points: 22,
      runs: 150,
    },
    mixed.with({ setup: { failures: [1, 2, 0] }, stories: large }),
    likeNaive,
  );

  check.vector(
    "no-timer-left",
    { claim: "no timer is left when everything has ended", rule: 7, points: 5 },
    [{ steps: "issue, renew, revokeToken" }],
    () => {
      const vault = drive({ SecretVault }, SETUP, () => {});
      vault.issue("t0");
      vault.renew("s1", 8);
      vault.revokeToken("t0");
      equal(vault.timers, 0, "pending timers");
    },
  );

  check.vector(
    "two-vaults",
    { claim: "revoking a token in one vault leaves another vault alone", rule: 4, points: 4 },
    [{ steps: "log in to two vaults, revoke t0 in the first, issue in the second" }],
    () => {
      const [first, second] = times(2, () => drive({ SecretVault }, SETUP, () => {}));
      first!.revokeToken("t0");
      equal(second!.issue("t0"), { secret: "s1", expiresAt: 5 }, "the lease");
    },
  );

  check.vector(
    "copies",
    { claim: "changing the options or a lease has no effect", rule: 8, points: 4, polish: true },
    [{ caller: "sets ttlMs from 5 to 1, then the lease's expiresAt to 9" }],
    () => {
      const backend = { create: () => "s1", destroy: () => {} };
      const options = {
        scheduler: new VirtualScheduler(),
        backend,
        ttlMs: 5,
        maxTtlMs: 10,
        retryMs: 3,
      };
      const vault = new SecretVault(options);
      options.ttlMs = 1;
      const issued = vault.issue(vault.login(100)!)!;
      Reflect.set(issued, "expiresAt", 9);
      equal(vault.renew(issued.id, 1), 5, "renew(lease, 1)");
    },
  );
});
