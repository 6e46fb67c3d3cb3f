/** What an interviewer says about a kind of fault, and where to learn more. */
export interface Advice {
  /** Sets the scene, and asks for a prediction. */
  readonly scene?: string;
  /** Whether the prediction is the name of a box. */
  readonly asksForBox?: true;
  readonly hint: string;
  readonly worked: string;
  /** Its faults have different cures, so the one that a fault's own rule names replaces `worked`. */
  readonly defersToRule?: true;
  /** The skill that is missing, and the chapter that teaches it. */
  readonly gap?: string;
  readonly lesson?: string;
  readonly katas?: readonly string[];
}

/** By the family of a check. `growth` is asked once nothing gives way at peak. */
export const ADVICE: Readonly<Record<string, Advice>> = {
  reading: {
    hint: "Begin with the busiest request and three boxes: a client, a service and a store.",
    worked:
      "Get the simplest design working from end to end first. Caches and queues come when a figure asks for them.",
  },
  exact: {
    hint: "Begin the step with what it does: `read`, `write`, `send` or `call`. Your own words go behind `[]`.",
    worked:
      "For each arrow, I say whether it reads, writes, sends or calls, and which data it moves.",
  },
  request: {
    hint: "Read the request's task again. What must be stored before the caller is answered, and where does the next reader find it?",
    worked:
      "Follow the data: every read needs a request that wrote it there, and the caller waits only for what must be true when it gets its answer.",
  },
  part: {
    hint: "Go through the requests one by one: what does each take, store and return?",
    worked:
      "One operation for each request, one table for each kind of data with the key that its busiest read knows, and the few figures that decide the design. Our answer sheet has them.",
  },
  lookups: {
    defersToRule: true,
    hint: "",
    worked:
      "Each table needs a column for every value that a request finds its rows by, and a key that begins with that column.",
  },
  entry: {
    defersToRule: true,
    hint: "",
    worked:
      "Something must lead each client to a healthy machine: a load balancer, DNS or a list in the client. With one fixed address, the other machines help nobody.",
  },
  jobs: {
    hint: "A job is code, so it starts at a worker or a service.",
    worked:
      "Draw a job like a request that no client starts: a worker reads what is left to do, does it, and marks it as done.",
  },
  sizes: {
    hint: "Divide the peak load by what one machine can do, and the data by what one holds. The larger number wins.",
    worked:
      "Writes and bytes set the number of shards, and reads and safety the number of replicas. Stay under about 60% at peak with three replicas, and under 50% with two, so that the rest can take over when an availability zone fails. Partition by what the busiest read knows.",
    gap: "Sizing",
    lesson: "operations",
    katas: ["capacity-estimator"],
  },
  peak: {
    defersToRule: true,
    scene: "It is the busiest hour of the day. Which box gives way first",
    asksForBox: true,
    hint: "For each box, multiply the request's rate by the calls that it gets for one request. Then compare that with one machine.",
    worked:
      "First name what runs out. Reads take a cache or more replicas, writes and bytes take more shards or batching, and connections take more machines. A queue smooths a short burst, but adds no capacity.",
    gap: "Carrying the peak",
    lesson: "partitioning",
    katas: ["capacity-estimator", "consistent-hashing"],
  },
  growth: {
    scene: "What gives way first at ten times the load",
    asksForBox: true,
    hint: "Look for the box with the least headroom: its load at peak, divided by what its machines can do.",
    worked: "",
    gap: "Finding the bottleneck",
    lesson: "partitioning",
    katas: ["shard-directory"],
  },
  zone: {
    scene: "One of your three availability zones goes dark at peak. Which box is overloaded now",
    asksForBox: true,
    hint: "What is left has to carry half as much again, or twice as much if there were only two replicas.",
    worked:
      "Buy the headroom before the failure: with three availability zones, run each box under two thirds at peak, or under half if it has only two or four machines or replicas. Scaling out afterward takes minutes, and everybody else is asking for machines too.",
    gap: "Headroom",
    lesson: "operations",
    katas: ["availability-math"],
  },
  region: {
    scene: "A whole region goes dark at peak. Which box lets you down",
    asksForBox: true,
    hint: "Look for a box in one region, a write that has not left its region yet, and a region with no room for more users.",
    worked:
      "Run all that a request waits for in several regions, with room for the users of a lost one. A write survives only if another region had it before the answer. That costs a round trip, and it takes three regions to keep a majority.",
    gap: "Losing a region",
    lesson: "operations",
    katas: ["disaster-recovery", "quorum-store"],
  },
  regionLag: {
    scene: "Two regions act on the same row within 10 ms. What does each of them see",
    hint: "A replica hears of another region's write half a round trip later, at best.",
    worked:
      "A condition that is checked on the nearest replica holds only there. Give each row one leader, near its user if it has one, or let a majority decide. Read from the nearest replica only where an older value does no harm.",
    gap: "Consistency across regions",
    lesson: "replication",
    katas: ["multi-leader", "quorum-store"],
  },
  coldCache: {
    scene: "Your cache restarts empty on an ordinary day. Which box suffers",
    asksForBox: true,
    hint: "At a hit rate of 90%, what is behind the cache gets ten times its usual reads.",
    worked:
      "Give the store enough replicas to carry the average load alone, or keep a second layer of cache. Let one request fetch each key while the others wait, and admit traffic gradually as the cache fills.",
    gap: "Cold caches",
    lesson: "caching",
    katas: ["cache-aside", "multi-level-cache"],
  },
  slowProvider: {
    scene: "The provider still answers, but very slowly. Which box fills up",
    asksForBox: true,
    hint: "Calls in flight are the rate times the time that each takes. Who holds them?",
    worked:
      "Bound the wait with a timeout, and treat the outcome as unknown. Better still, store the request, answer, and let workers call the provider, so that a slow day grows a queue and blocks no users.",
    gap: "Slow dependencies",
    lesson: "resilience",
    katas: ["bulkhead", "circuit-breaker"],
  },
  hotKey: {
    defersToRule: true,
    // The check ignores the key's extra traffic on services, so the question must rule them out.
    scene: "Suppose that your services have enough machines. Which box gives way",
    asksForBox: true,
    hint: "One key lives on one shard, however many there are.",
    worked:
      "For hot reads, copy the key: a CDN, replicas of the cache, or a few seconds in each server's memory. For hot writes, sum them up and write a batch, or split the key into many rows that a read adds up.",
    gap: "Hot keys",
    lesson: "caching",
    katas: ["multi-level-cache", "write-back-cache"],
  },
  shardKeys: {
    scene: "Look at your partition keys. In which box do more shards not help",
    asksForBox: true,
    hint: "Does the busiest read know the key? Do today's writes all have the same one?",
    worked:
      "Partition by something that the busiest request knows, and that has many evenly used values. Time sends all new writes to one shard, and a key that the reader lacks makes it ask every shard.",
    gap: "Partition keys",
    lesson: "partitioning",
    katas: ["table-partitioning", "consistent-hashing"],
  },
  latency: {
    defersToRule: true,
    scene: "One of your requests is too slow. Which box does it spend the most time on",
    asksForBox: true,
    hint: "Add up what the caller waits for. What could happen after the answer, side by side, or ahead of time?",
    worked:
      "Wait only for what the answer depends on. Hand the rest to a queue, run independent calls side by side, and compute on write what is read far more often than it changes.",
    gap: "What a request waits for",
    lesson: "messaging",
    katas: ["message-queue", "materialized-view"],
  },
  machine: {
    scene: "I pull the plug on one machine of my choice. In which box does that hurt",
    asksForBox: true,
    hint: "Look for a box with one machine, or one replica.",
    worked:
      "Run at least two of everything that a request waits for, and keep three replicas of data that must not be lost, in different availability zones. Confirm a write once a second replica has it. Backups cover mistakes, not outages.",
    gap: "Single points of failure",
    lesson: "replication",
    katas: ["leader-election", "quorum-store"],
  },
  retry: {
    defersToRule: true,
    scene: "An answer is lost on its way, so the same request arrives again. What is stored then",
    hint: "What is the same in both requests, and what refuses the second?",
    worked:
      "The caller chooses an idempotency key once and sends it with every try. The store has that key in a unique column, written in the same transaction as the effect, so the second try finds the first one's result.",
    gap: "Retries",
    lesson: "transactions",
    katas: ["idempotency-keys"],
  },
  crash: {
    defersToRule: true,
    scene: "A server dies between two steps of a request. What is left half done",
    hint: "Stop the request after each step in turn. Who does the rest if that server is gone?",
    worked:
      "Make one durable write decide everything. Put an outbox row into the same transaction and let a relay do the rest, or have a job look for unfinished rows. Answer and acknowledge only after that write.",
    gap: "Crashes between writes",
    lesson: "messaging",
    katas: ["outbox-relay", "saga-orchestrator"],
  },
  race: {
    scene: "Two requests want the same thing in the same millisecond. Who gets it",
    hint: "Both can read before either writes.",
    worked:
      "Let the store decide in one step: a conditional write, a unique key or a row lock. Whoever changes no row has lost, and is told so.",
    gap: "Races",
    lesson: "transactions",
    katas: ["seat-holds", "mvcc-store"],
  },
  cost: {
    defersToRule: true,
    scene: "Finance is asking about the bill. Which box would you look at first",
    asksForBox: true,
    hint: "Look for machines that idle at peak, work that nobody needs, and data in a store that is too expensive for it.",
    worked:
      "Size each box from its peak, with room for a lost availability zone and no more. Drop whatever nothing reads.",
    gap: "Cost",
    lesson: "operations",
    katas: ["capacity-estimator"],
  },
  question: {
    hint: "Play each option through at the worst moment. Then check that your own design can do it.",
    worked: "",
  },
  estimate: {
    hint: "",
    worked: "",
    gap: "Estimates",
    lesson: "operations",
    katas: ["capacity-estimator"],
  },
};
