export const BOX_KINDS = [
  "client",
  "cdn",
  "balancer",
  "gateway",
  "service",
  "worker",
  "gpu",
  "cache",
  "sql",
  "kv",
  "search",
  "vector",
  "warehouse",
  "object",
  "queue",
  "bus",
  "external",
] as const;
export type BoxKind = (typeof BOX_KINDS)[number];

const GENERAL_KINDS: Readonly<Partial<Record<BoxKind, BoxKind>>> = {
  vector: "search",
  warehouse: "kv",
};

/** The general kind that a specialized store behaves like. Other kinds are returned unchanged. */
export function generalKindOf(kind: BoxKind): BoxKind {
  return GENERAL_KINDS[kind] ?? kind;
}

/**
 * Whether a box's kind is in a design problem's list of kinds. A general kind includes its
 * specialized stores, so `search` includes `vector`.
 */
export function isAmongKinds(kind: BoxKind, kinds: readonly string[]): boolean {
  return kinds.includes(kind) || kinds.includes(generalKindOf(kind));
}

/** What one machine of a kind can do. A limit that is absent does not apply. */
export interface Capacity {
  /** A proxy passes calls on, logic runs code, a store holds data, and a broker delivers messages. */
  readonly role: "outside" | "proxy" | "logic" | "store" | "broker";
  readonly latencyMs: number;
  /** Reads per second. Without `writes`, the limit for all requests. */
  readonly reads?: number;
  readonly writes?: number;
  /** Reads per second of a single key, however many shards there are. */
  readonly keyReads?: number;
  readonly keyWrites?: number;
  readonly bytes?: number;
  readonly bytesPerSecond?: number;
  readonly connections?: number;
  /** Maximum in-flight calls to a provider. */
  readonly waitingCalls?: number;
  readonly isDurable?: boolean;
  /** The price of one machine. Absent for managed services. */
  readonly dollarsPerMonth?: number;
  readonly dollarsPerTB?: number;
  /** The number of replicas that kata assumes when it sizes a box for the user. */
  readonly copies?: number;
}

const [MB, GB, TB] = [1e6, 1e9, 1e12];
/** 5 Gbit/s. */
const NETWORK = { bytesPerSecond: 625 * MB };
const SERVER = { ...NETWORK, connections: 100_000, waitingCalls: 2_000 };
const DISK = { ...NETWORK, role: "store", dollarsPerTB: 100 } as const;

/** What one machine of each kind can do. docs/internals/capacity-sources.md has the sources. */
export const CAPACITIES: Readonly<Record<BoxKind, Capacity>> = {
  client: { role: "outside", latencyMs: 0 },
  cdn: { role: "proxy", latencyMs: 20 },
  // Like a CDN, a load balancer is a managed service that grows by itself.
  balancer: { role: "proxy", latencyMs: 1 },
  gateway: {
    ...NETWORK,
    role: "proxy",
    latencyMs: 2,
    reads: 10_000,
    connections: 100_000,
    dollarsPerMonth: 250,
  },
  service: { ...SERVER, role: "logic", latencyMs: 5, reads: 5_000, dollarsPerMonth: 250 },
  worker: { ...SERVER, role: "logic", latencyMs: 5, reads: 5_000, dollarsPerMonth: 250 },
  gpu: { ...SERVER, role: "logic", latencyMs: 5, reads: 5_000, dollarsPerMonth: 20_000 },
  cache: {
    ...NETWORK,
    role: "store",
    latencyMs: 1,
    reads: 100_000,
    writes: 100_000,
    bytes: 64 * GB,
    dollarsPerMonth: 400,
    copies: 2,
  },
  sql: {
    ...DISK,
    latencyMs: 5,
    reads: 30_000,
    writes: 10_000,
    keyWrites: 200,
    bytes: 70 * TB,
    isDurable: true,
    dollarsPerMonth: 1_500,
    copies: 3,
  },
  kv: {
    ...DISK,
    latencyMs: 5,
    reads: 10_000,
    writes: 10_000,
    keyReads: 3_000,
    keyWrites: 1_000,
    bytes: 4 * TB,
    isDurable: true,
    dollarsPerMonth: 300,
    copies: 3,
  },
  search: {
    ...DISK,
    latencyMs: 30,
    reads: 3_000,
    writes: 5_000,
    bytes: TB,
    dollarsPerMonth: 500,
    copies: 2,
  },
  vector: {
    ...NETWORK,
    role: "store",
    latencyMs: 5,
    reads: 5_000,
    writes: 2_000,
    bytes: 85 * GB,
    dollarsPerMonth: 700,
    copies: 2,
  },
  warehouse: {
    ...DISK,
    latencyMs: 50,
    reads: 1_000,
    writes: 200_000,
    bytes: 10 * TB,
    isDurable: true,
    dollarsPerMonth: 900,
    dollarsPerTB: 25,
    copies: 2,
  },
  object: {
    role: "store",
    latencyMs: 100,
    keyReads: 5_500,
    keyWrites: 3_500,
    isDurable: true,
    dollarsPerTB: 21,
  },
  queue: {
    role: "broker",
    latencyMs: 5,
    reads: 300_000,
    writes: 100_000,
    bytesPerSecond: 60 * MB,
    isDurable: true,
    dollarsPerMonth: 500,
    copies: 3,
  },
  bus: {
    ...NETWORK,
    role: "broker",
    latencyMs: 1,
    reads: 100_000,
    writes: 100_000,
    dollarsPerMonth: 400,
    copies: 2,
  },
  external: { role: "outside", latencyMs: 200 },
};

export interface Prices {
  /** Dollars for each GB that users download from a CDN. */
  readonly cdnGB: number;
  readonly originGB: number;
  readonly millionObjectReads: number;
  readonly millionObjectWrites: number;
}

export const PRICES: Prices = {
  cdnGB: 0.02,
  originGB: 0.05,
  millionObjectReads: 0.4,
  millionObjectWrites: 5,
};

/** The round trip between a user and the data center. */
export const INTERNET_MS = 40;
/** The memory that one server can use for an in-process cache. */
export const LOCAL_CACHE_BYTES: number = 8 * GB;
/**
 * The number of outgoing calls that load a server as much as handling one request. It is
 * also the number of calls that a server is assumed to make in parallel.
 */
export const CALLS_PER_REQUEST = 20;
/** Minimum size of data that counts as a file, whose bytes load every box between the store and the user. */
export const FILE_BYTES = 5_000;
