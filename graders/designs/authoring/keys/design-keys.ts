import { Claim, Data, HotKey, Regions, ShardKey, Work } from "../../problem/design-parts.ts";
import { type DescribedPart, part } from "./part.ts";
import { CHALLENGE_PARTS } from "./challenge-keys.ts";
import { SCENARIO_PARTS } from "./scenario-keys.ts";
import { TIMED_WORK_PARTS } from "./timed-work-keys.ts";
import { WrittenDesign } from "./written-definition.ts";
import { Guarantee } from "../../problem/guarantee.ts";
import { TaskIncident } from "../../problem/incident.ts";

export const DESIGN_PARTS: readonly DescribedPart[] = [
  part("Design", WrittenDesign, {
    peak: "The load at the peak, as a multiple of the average, such as `3`. Designs are sized for it.",
    data: "What the stores hold, each under the name that steps use: `notes` for `read notes` and `write notes`.",
    requests:
      "What the candidate must draw, each under the name of its `###` heading in a worksheet and in `answer.md`.",
    coreRequests:
      "The requests that hold the hard part. A timed interview and a pass ask only for these, and the others earn points if they are drawn. By default, all are core requests.",
    promises:
      "Everything that the problem's text asks of a design, one guarantee at a time. A verdict lists the guarantees that kata does not check, and those of the requests that a design leaves out.",
    scenarioSetup: "The inputs and the starting state that the challenges' scenarios share.",
    challenges:
      "The problem's five to seven hard parts, each of which gets a state in the verdict. Without them, kata uses a general list.",
    headlines:
      'What the whiteboard calls a failure, in about seven words that name no fix: `{ "race.seats": "Two fans get one seat" }`. The keys are `race.<data>`, `twice.<data>`, `twice.provider`, `stale.<data>`, `crash.<request>`, `claim.<id>`, `incident.<id>`, `question.<id>` and `flaw.<request>.<place in the list, from 0>`. A list of two texts also replaces the sentence below the headline.',
    leadEstimates:
      "The estimates that decide something in the design. Only these earn points, a timed interview asks for three of them, and the others become optional practice. By default, all earn points.",
    lookups:
      "The reads by key. If a design sends one to a `sql` or `kv` box, or to a cache that alone has the data, a key of the candidate's tables must serve it, so give your own entities the `indexes` that they need. Leave out background jobs, and searches by text or by place. If a request can get its data in two ways, give each a lookup with an `if`.",
    dataFlow: "Where data comes from, and who may get it.",
    rangeReads:
      "The reads by due time or by place. An index must serve each that a design sends to a `sql` or `kv` box.",
    questions:
      "Multiple-choice questions about what a diagram cannot show, each under a name that answers use.",
    followUpQuestions:
      "Questions with the same keys, which the worksheet does not ask. kata checks the `needs` of their options against the design, and an interviewer asks them aloud, with a model answer made of the options.",
    logic:
      "Questions about a branch, a check or a clock that steps leave open, each under a name. Kata asks them. A challenge covers one as `question.<name>`.",
    claims:
      "What requests take and must give back, such as a seat. Write one entry for each occasion: the normal end, and a holder that goes silent.",
    stalls: "Work that a job or a durable timer must take up again.",
    windows: "Sums that cover a sliding time window.",
    incidents:
      "One or two failure scenarios that designs are played through over time, each under a name for its check: `sale` for `incident.sale`. The model is good to about 20%, so sound designs should meet each limit with a quarter to spare, and a wrong design should miss one clearly.",
    hotKeys:
      "Single keys that get far more traffic than any other, such as a viral post. More shards do not help with them. Each adds a load to the check `hotKey`.",
    work: "Heavy computation, each under the name that steps use: `resize` for `work resize`.",
    provider:
      "An outside service that the system calls with the step `call provider`, such as a payment provider.",
    providers:
      "Several outside services, each under the name that steps use: `model` for `call model`.",
    regions:
      "Makes the system run in several regions, and adds the loss of a region to the grade. Without it, everything is in one region.",
    hasTrustedClients:
      "Set it if the callers are the company's own services. They may then write to a queue directly, and their requests spend no time on the internet.",
  }),
  part("Data", Data, {
    label: "What one row or item is: `a note`.",
    entity:
      "The `id` of the entity whose table holds it. Steps may call the data by that entity's synonyms.",
    size: "How many bytes one read or write moves: `noteSize`, or `200 * B`.",
    total: "How many bytes there are in all, before replication: `storage`, or `2 * TB`.",
    hot: "How many bytes a cache must hold to reach `hitRate`. By default, the `total`.",
    hitRate:
      "The share of the reads, from 0 to 1, that a cache answers if it holds `hot` bytes. By default, 0.9.",
    loss: "What losing it means. With `never`, it needs a durable store with replicas. `rebuilt` data can be made again from other data, and `harmless` data is soon sent again anyway.",
    writtenBy:
      "The requests that produce it. One of them must write it to the place where it is read. A job that alone writes it to a box does so at the rate of the first request. Write `[]` if the data exists from the start.",
    needs:
      "Restricts the kinds of store that can serve it, as a text search needs a search engine.",
    once: "Set it if a retry must not write the data twice. `{}` is enough. It covers only a request's first write to a durable store, so use `flaws` for a cache.",
    fresh: "Limits how old a cached copy may be. Without it, any age will do.",
    shared:
      "Set it if all servers must see the same value, so that each cannot keep its own in memory.",
    shardKeys:
      'The partition keys whose effects kata can compute, each under its column\'s name: `{ "userID": {}, "noteID": { "scatters": ["list"] } }`. A candidate\'s `id` means the first.',
    isMarker:
      "Set it if its rows record work, so that a repeat of that work is skipped. A design then fails if it writes the row before the work is done.",
    replaces:
      'Other steps that a hit in a cache of this data makes needless: `["read comments"]` for a cached digest of comments.',
    perMachine:
      "How many calls per second one server can take if it keeps this data in its own memory: `1000000 / second`. Set it only if that is more than a `service` answers, and state it in the problem.",
    isSummary:
      "Set it if the data sums up events, as counts do. A design may then keep it under several names, such as a sketch and a table. A copy in a server's memory meets a deadline if that server stores another summary, such as a ranking.",
    batchRows:
      "How many rows one batch writes, however many events it sums up. It is the load of a write that runs on a timer.",
    batchFiles:
      "How many files one batch writes to object storage, for raw events that no batch sums up. Any other store still takes a row for each event.",
  }),
  part("Lease", Claim, {
    id: "A name for this end of the lease, such as `seatFreed`. If the steps do not show the end, kata asks which step it is, and stores the answer as the attribute `seatFreedStep`.",
    takenBy:
      'The writes that take the lease: `[{ "in": "reserve", "step": "write seats" }]`. A design without such a write has no lease to end, and one whose write has a `ttl` ends it by itself.',
    endsIn:
      "The request that must give the lease back, by writing the same data. Without it, the holder goes silent, and a job, a timer or a later message must write that data.",
    ends: "What must happen, in words that follow “Which step” and “Nothing”: `frees the seats of a fan who never pays`.",
    lasts: "Set it if the lease must not expire early.",
    why: "What goes wrong otherwise, which the finding quotes: `those seats are never sold`.",
    unless: "Conditions under which the lease ends in another way. One of them is enough.",
  }),
  ...CHALLENGE_PARTS,
  ...SCENARIO_PARTS,
  ...TIMED_WORK_PARTS,
  part("Needed store", Data.shape.needs.unwrap(), {
    kinds: 'The only kinds of box that can serve the data: `["search"]`.',
    why: "The reason, which the finding quotes: `finding words takes an inverted index`.",
  }),
  part("Written once", Data.shape.once.unwrap(), {
    guard:
      "Other data that is written to drop duplicates, such as `seenEvents`. A design may write that instead of using an idempotency key.",
    conditionOn:
      'Data whose conditional write may reject a retry by itself, as "only if higher" does: `["auctions"]`. If that write is in the same message, a missing key is listed as not checked, and does not fail.',
  }),
  part("Freshness", Data.shape.fresh.unwrap(), {
    within: "How long a cached copy may be out of date: `5 * second`, or `0 * second` for never.",
    after: "The requests that change the data, and so make cached copies out of date.",
    unless: "Conditions that lift the limit. One of them is enough.",
    isVersioned:
      "Set it if a reader can know the newest version. A copy under a versioned key (`ttl=immutable`) then never gets old.",
  }),
  part("Shared value", Data.shape.shared.unwrap(), {
    why: "What goes wrong if each server has its own value, which the finding quotes: `a user gets the limit once on every server`.",
    by: 'Keys that give each row one owner. A design may keep the data in memory if it routes requests by one of them: `["userID"]`.',
    unless: "Conditions under which separate values are fine. One of them is enough.",
  }),
  part("Partition key", ShardKey, {
    hotShare:
      "The share of all traffic, from 0 to 1, that the key's most common value gets. One shard must carry that much: `0.3` for a country, `0` for a random ID.",
    scatters: "The requests that do not know this key, and so have to ask every shard.",
    scattersUnless: "The requests that know this key only if they take a certain step.",
  }),
  part("Key learned from a step", ShardKey.shape.scattersUnless.unwrap().element, {
    request: "The request that has to ask every shard, unless it takes the step.",
    takes: "The step that tells it the key, as `read feeds` gives the IDs of a feed's posts.",
  }),
  part("Guarantee", Guarantee, {
    id: "A name for it, which never changes.",
    that: 'A short clause that completes "Whether …": `a saved note is never lost`.',
    in: "The request that makes the guarantee. Leave it out if the whole system does.",
    isChecked:
      "Set it only if you have seen kata reject a design that breaks the guarantee. Otherwise, every verdict lists the guarantee as not checked.",
    question:
      "The ID of the problem's question that asks about it. Once a design is asked that question, the answer is listed in place of the guarantee.",
    shownBy:
      "Conditions under which a design visibly keeps the guarantee. If one holds, the verdict does not list the guarantee.",
    isUnstated:
      "Set it if only the interviewer's clarifications ask for it, and the worksheet does not. No verdict lists such a guarantee.",
  }),
  part("Incident", TaskIncident, {
    event:
      "What happens: a `spike` of traffic, a database's `stall` or `failover`, a `cache-restart`, `consumers-stop`, a `slow-provider`, or devices that all `reconnect`.",
    title: "A few words for the verdict: `The sale opens`.",
    story:
      "A sentence or two for the worksheet that say what happens, with its numbers. Name no remedy. kata adds the limits.",
    request:
      "The request that spikes or reconnects, or whose store, cache, consumers or provider the scenario strikes. By default, any.",
    data: "The data whose store or cache the scenario strikes. By default, it strikes the busiest. A stall strikes a cache or an object store only if this names data that no database serves.",
    lasts:
      "How long the scenario lasts: `30 * second`. At most an hour. A restart and a reconnect take no time.",
    times:
      "For a spike, its traffic as a multiple of the peak. The same for a cache's restart, which otherwise strikes at average load. For a reconnect, the share of the devices, from 0 to 1. For a slow provider, a multiple of its usual time, in place of its `slow`.",
    isOneSender:
      "Set it if all of a spike's extra traffic comes from one sender. Only the other senders' requests then count.",
    providerRate:
      "How many calls per second a provider accepts from `request` and `protects` together, in place of its `maxRate`. It must be more than they need at an ordinary peak.",
    clientsRetry:
      "How often the clients of `request` retry at once, if the design has no say in that, as with people who reload a page. With `0`, a request that fails once is lost.",
    protects: "The requests whose failures and delays count. By default, all.",
    recoversWithin:
      "How soon after the failure 99 of 100 attempts must succeed again, and the queues must be empty.",
    mayLose:
      "The share of the requests, from 0 to 1, whose callers may give up. It is measured against all that are made from the start of the failure until the recovery is due.",
    maxDelay: "How long a message may wait in a queue. Without it, only the recovery counts.",
    isVital:
      "Set it if the problem is about this incident. A design that misses a limit then fails. Otherwise it loses points.",
  }),
  part("Hot key", HotKey, {
    story: "A sentence for the worksheet that says what happens: `A celebrity posts a link.`",
    request: "The request that brings the traffic.",
    step: "The read or write of that request that hits the key: `read links`. A read is judged at the first cache or store that it reaches.",
    rate: "How often that one key is read or written: `50000 / second`. A design fails if this is more than the box can do for one key.",
    attempts: "The rate with rejected writes, which also wait for a lock.",
    pushedTo: "The request whose `crowd` of devices follows this key.",
    isOrdered:
      "Set it if the key's writes need one order, as bids in an auction do. A design then cannot spread (salt) the key over many rows.",
    by: 'The keys that have the same value in all of this traffic: `["cell", "city"]`. Routing by one of them sends it all to one machine. Without it, that is the first of the data\'s `shardKeys` that is not in `spreadBy`.',
    spreadBy:
      'Partition keys that spread this traffic by themselves: `["userID"]`. A store that is partitioned by one of them has no such hot key.',
  }),
  part("Work", Work, {
    label: 'What it does, to complete "The resize work …": `makes three sizes of a photo`.',
    perMachine:
      "How often one machine can do it: `4 / second`. This decides how many machines it takes.",
    takes: "How long it takes once: `2 * second`. A request that waits for it is that much slower.",
    kind: "Write `gpu` if only a box of the kind `gpu` can do it.",
  }),
  part("Provider", WrittenDesign.shape.provider.unwrap(), {
    label: "Who it is: `the payment provider`.",
    latency: "How long a call normally takes: `300 * ms`.",
    streamsFor:
      "How long a streamed answer goes on after `latency`, which is then the time to its first part: `10 * second`. The call occupies its callers for both times. Time limits, timeouts and incidents count only `latency`.",
    slow: "How long a call takes on a bad day: `10 * second`. It adds the check `slowProvider`, in which waiting calls must not overload a box.",
    maxRate:
      "How often a design may call it at the peak: `1000 / second`. It also limits how fast a cache can be filled from the provider.",
    dollarsPerCall: "What one call costs: `0.002`. The calls are part of a design's bill.",
    once: "What goes wrong if a call takes effect twice: `the card is charged twice`. Without it, a repeated call is harmless.",
  }),
  part("Regions", Regions, {
    count: "How many regions there are.",
    roundTrip: "How long a round trip between two regions takes: `150 * ms`.",
    userData:
      "Data that belongs to one user, and whose home region is the one that its requests come from.",
    losesNoWrite:
      "Data whose confirmed writes must survive the loss of a region. Other data may lose its last few writes.",
    readsLatest:
      'For each request, the data whose latest write it must see, from any region: `{ "pay": ["balances"] }`.',
    mayStop: "The requests that need not work while a region is down.",
  }),
];
