import { z } from "zod";

import { BoxKind, Condition, Conditions, Step, StepCondition, Words } from "./condition.ts";
import { Id, Text, since, sinceEdition, Amount } from "./fields.ts";
import { Lookup } from "./lookup.ts";

/* What a definition says about its load, so that the consequences of a design can be computed. */

const ShardKey = z.strictObject({
  synonyms: Words,
  /** The share of all traffic that its commonest value gets. */
  hotShare: z.number().min(0).max(1).default(0),
  /** The requests that do not know it, and so have to ask every shard. */
  scatters: z.array(Id).default([]),
  /** The requests that learn it only from a step, as a prepared feed gives the IDs of its posts. */
  scattersUnless: z.array(z.strictObject({ request: Id, takes: Step, sinceEdition })).optional(),
});

const Data = z.strictObject({
  label: Text,
  /** The entity whose table holds it. Its names are this data's names too. */
  entity: Id.optional(),
  synonyms: Words,
  /** What one read or write moves. */
  size: Amount,
  total: Amount,
  /** What a cache must hold to reach `hitRate`. By default, all of it. */
  hot: Amount.optional(),
  hitRate: Amount.default("0.9"),
  /** What losing it means: it must never happen, it can be rebuilt, or it is soon sent again anyway. */
  loss: z.enum(["never", "rebuilt", "harmless"]).default("never"),
  /** One of these requests must put it where it is read. Empty if somebody else does. */
  writtenBy: z.array(Id),
  /** The only kinds of store that can answer its queries. */
  needs: z.strictObject({ kinds: z.array(BoxKind).min(1), why: Text }).optional(),
  /** How many rows one batch writes, however much traffic it sums up. */
  batchRows: Amount.optional(),
  /** It must not be written twice. `keys` are natural unique columns; writing `guard` also suffices. */
  once: z.strictObject({ keys: Words, guard: Id.optional() }).optional(),
  /** How old a cached copy may be `after` these requests have changed it. If vital, silence is asked about. */
  fresh: z
    .strictObject({
      within: Amount,
      after: z.array(Id).default([]),
      unless: Conditions,
      isVital: z.boolean().default(false),
      /** A reader can know the newest version, so a copy under a versioned key never gets old. */
      isVersioned: z.boolean().optional(),
    })
    .optional(),
  /** What goes wrong if each server has its own. Routing `by` one of these keys gives each row one owner. */
  shared: z.strictObject({ why: Text, by: z.array(Id).optional(), unless: Conditions }).optional(),
  /** Its rows make later work stop as a duplicate, as those of a `guard` do. */
  isMarker: z.boolean().optional(),
  /** The other steps that a hit in a cache of this data makes needless. */
  replaces: z.array(Step).optional(),
  /** The first is the one that `id` means. */
  shardKeys: z.record(Id, ShardKey).default({}),
});

const Request = z.strictObject({
  label: Text,
  /** Everything that is required of it, as an interviewer would put it. `{{dau}}` stands for that assumption. */
  task: Text,
  /** How to draw it, and how kata counts its steps. That hints at designs, so the sheet folds it away. */
  drawing: Text.optional(),
  operation: Id.optional(),
  /** On average. A request has this or `devices`. */
  rate: Amount.optional(),
  peak: Amount.optional(),
  /** How many devices wait for news, on a held connection or by asking again and again. */
  devices: z
    .strictObject({
      count: Amount,
      wokenBy: Id,
      maxDelay: Amount,
      /** Every machine that holds connections needs nearly every message. */
      isBroadcast: z.boolean().optional(),
    })
    .optional(),
  maxLatency: Amount.optional(),
  /** For how many of 100 requests `maxLatency` must hold, if not for 99. */
  percentile: z.int().min(50).max(99).optional(),
  /** How long a client may cache the answer. */
  maxAge: Amount.optional(),
  /** It is started by a timer or a queue, and no user waits for it. */
  isInternal: z.boolean().default(false),
  /** It must take all steps of one way. The first way that fits says how often each is taken. */
  ways: z.array(z.record(Step, Amount)).min(1),
  /** How often other steps are taken, if a design has them. The default is once. */
  counts: z.record(Step, Amount).default({}),
  /** Where both are taken, `first` must be done before `next` begins. */
  order: z.array(z.strictObject({ first: Step, next: Step, why: Text, sinceEdition })).default([]),
  /** Steps that the caller must wait for, or must not, each with the reason. */
  waitsFor: z.record(Step, Text).default({}),
  neverWaitsFor: z.record(Step, Text).default({}),
  /** Steps that no crash may separate from the request's first durable write. */
  mustFollow: z.array(Step).default([]),
  /** Steps that a crash may skip, because the task accepts that or a question covers it. */
  mayLose: z.array(Step).optional(),
  /** By data, the step before which its row must not say that it is done. */
  doneAfter: z.record(Id, Step).optional(),
  /** Data whose new rows get an ID that might collide. */
  creates: z.array(Id).optional(),
  /** Data of which two requests may want the same row at once. */
  contested: z.array(Id).default([]),
  /** How long a timer or a batch may hold a step up. */
  deadlines: z.record(Step, Amount).default({}),
  /** Steps that break the task's promise, whichever answers are ticked. */
  flaws: z
    .array(
      z.strictObject({
        when: StepCondition,
        unless: Conditions,
        why: Text,
        isQuestion: z.boolean().default(false),
        sinceEdition,
      }),
    )
    .default([]),
});

/** Heavy computation, such as resizing. */
const Work = z.strictObject({
  label: Text,
  synonyms: Words,
  perMachine: Amount,
  /** How long whoever waits for it has to. */
  takes: Amount,
  kind: z.literal("gpu").optional(),
});

const HotKey = z.strictObject({
  /** The sheet prints it. */
  story: Text,
  request: Id,
  step: Step,
  rate: Amount,
  /** Its writes need one order, so it cannot be spread over many rows. */
  isOrdered: z.boolean().default(false),
  /** A store that is partitioned by one of these keys has no such hot key. */
  spreadBy: z.array(Id).optional(),
  isVital: z.boolean().default(false),
});

const Question = z.strictObject({
  ask: Text,
  /** With this, it is asked at the first step that fits, and answered there: `[<its ID>=<an option's ID>]`. */
  at: z.array(StepCondition).min(1).optional(),
  /** The last edition that asks it. Later editions compute what it was about. */
  lastEdition: z.int().positive().optional(),
  isVital: z.boolean().default(false),
  options: z
    .array(
      z.strictObject({
        id: z
          .string()
          .regex(/^[a-z][a-z0-9-]*$/, "must be kebab-case")
          .optional(),
        text: Text,
        /** What goes wrong. An option without it is right, if the design has what it `needs`. */
        consequence: Text.optional(),
        needs: z
          .array(
            z.strictObject({
              lacks: Text,
              anyOf: z.array(Condition).min(1),
              /** How to show it. With this, a design that lacks it is only silent, and is asked. */
              show: Text.optional(),
              sinceEdition,
            }),
          )
          .default([]),
      }),
    )
    .min(3)
    .max(6),
});
export type Question = z.infer<typeof Question>;

const Regions = z.strictObject({
  count: z.int().min(2),
  roundTrip: Amount,
  /** Data of one user, whose home is the region that its requests come from. */
  userData: z.array(Id).default([]),
  /** Data of which an acknowledged write must survive the loss of its region. */
  losesNoWrite: z.array(Id).default([]),
  /** By request, the data of which it must see the latest write. */
  readsLatest: z.record(Id, z.array(Id)).default({}),
  /** The requests that need not work while a region is down. */
  mayStop: z.array(Id).default([]),
});

export const DesignTask = z.strictObject({
  /** The load at peak, as a multiple of the average. */
  peak: Amount,
  /** The estimates that decide something. Only these earn points; without any, all do. */
  leadEstimates: z.array(Id).min(1).max(5).optional(),
  /** Its callers are the company's own services, which may write to a queue directly. */
  hasTrustedClients: z.boolean().default(false),
  /** Without it, everything is in one region. */
  regions: Regions.optional(),
  data: z.record(Id, Data),
  requests: z.record(Id, Request),
  lookups: z.array(Lookup).optional(),
  work: z.record(Id, Work).default({}),
  provider: z
    .strictObject({
      synonyms: Words,
      /** Who it is: "the payment provider". */
      label: Text.optional(),
      /** What goes wrong if a call is carried out twice. Without it, a repeat is harmless. */
      once: Text.optional(),
      latency: Amount,
      slow: Amount.optional(),
      maxRate: Amount.optional(),
    })
    .optional(),
  hotKeys: z.array(HotKey).default([]),
  questions: z.record(Id, Question),
  /** The text of `<slug>/answer.md`, which is filled in when the definition is read. */
  answer: z.string(),
  /** The requests that a round asks for. By default, all. */
  coreRequests: z.array(Id).min(1).max(3).optional(),
  since,
  /** The first version whose sheets have typed steps. Without it, sheets have format 2. */
  typedSince: since,
  /** The edition of the rules that its answer follows, and that new sheets begin with. By default, the first. */
  edition: z.int().positive().optional(),
});
export type DesignTask = z.infer<typeof DesignTask>;
