/** A word of the trade, for an interviewer who has not studied system design. */
export interface Term {
  readonly name: string;
  readonly meaning: string;
}

const TERMS: readonly (readonly [name: string, spelling: RegExp, meaning: string])[] = [
  [
    "301, 302",
    /\b30[127]\b/i,
    "Answers that send a browser to another address. The browser remembers a 301, and asks again after a 302 or 307.",
  ],
  [
    "affinity",
    /affinity (?!×)|sticky/i,
    "Sending related requests to the same machine, which already has their data.",
  ],
  [
    "anycast",
    /anycast/i,
    "Many places share one address, and the internet brings each user to the nearest.",
  ],
  ["API", /\bAPI/i, "The requests that a system accepts, and what it answers."],
  ["at least once", /at[ -]least[ -]once/i, "A message is never lost, but may arrive twice."],
  ["atomic", /\batomic/i, "Done in one piece, so that nobody sees it half done."],
  [
    "availability zone",
    /availability zone/i,
    "One of three data centers. Any one of them may fail.",
  ],
  ["backlog", /backlog/i, "Work that is waiting to be done."],
  ["base 62", /base[ -]?62/i, "Writing a number with digits and letters, which keeps it short."],
  ["batch", /\bbatch/i, "Many items that are handled in one go."],
  [
    "Bloom filter",
    /bloom filter/i,
    "A very small memory of what has been seen. It never forgets, but now and then mistakes something new for seen.",
  ],
  ["bus", /\bbus\b|pub\/sub/i, "Passes messages on to whoever is listening, without storing them."],
  [
    "cache",
    /\bcach(?:e|ing)/i,
    "A fast copy of data, kept in memory. Redis and Memcached are caches.",
  ],
  ["cardinality", /cardinality/i, "How many different values there are."],
  ["CDN", /\bCDN/, "Servers all over the world that keep copies of files close to the users."],
  [
    "change stream",
    /change stream|\bCDC\b/i,
    "A feed of every change that a database has stored, so that a crash loses none.",
  ],
  [
    "chunk",
    /\bchunk/i,
    "One piece of a large file. Content-defined chunks are cut where the content says, so an edit changes few of them.",
  ],
  [
    "conditional write",
    /conditional (?:write|update)|optimistic/i,
    "A write that takes effect only if nobody has changed the row meanwhile.",
  ],
  [
    "consistent hashing",
    /consistent hash/i,
    "A way to spread data over machines, so that little moves when one is added.",
  ],
  [
    "CRDT",
    /\bCRDT|observed-remove/i,
    "Data built so that changes from several places can always be merged.",
  ],
  [
    "crawler, fetcher",
    /\bcrawl|\bfetcher/i,
    "A program that downloads web pages, and follows their links from a few seed addresses. A fetcher is one of its machines, and a host is one website.",
  ],
  ["CPU", /\bCPU/, "The ordinary processor of a computer."],
  ["cursor", /\bcursor/i, "A bookmark in a list, from which the next page continues."],
  ["deduplication", /\bdedup/i, "Recognizing a repeat, and dropping it."],
  [
    "double-entry ledger",
    /ledger|double-entry/i,
    "Books in which each payment leaves one account and enters another, so that they always balance.",
  ],
  ["durable", /\bdurab/i, "Stored so that it survives a crash."],
  [
    "edge server, gateway",
    /edge server|gateway/i,
    "The servers that users connect to. Either name will do.",
  ],
  [
    "embedding",
    /embedding/i,
    "A list of numbers that describes an item, so that similar items get similar numbers.",
  ],
  [
    "erasure coding",
    /erasure cod/i,
    "Storing a file as pieces with spares, which is cheaper than whole copies.",
  ],
  [
    "event time",
    /event time|watermark/i,
    "When something happened, not when it arrived. A watermark says up to when all events are in.",
  ],
  ["ETA", /\bETA/, "The estimated time of arrival."],
  ["failover", /fail ?over/i, "Another machine takes over from one that has died."],
  [
    "fan-out",
    /\bfan(?:s|ning)?[ -]out/i,
    "Turning one event into many, such as one post into a write for each follower.",
  ],
  ["frontier", /frontier/i, "A crawler's list of pages that it has yet to fetch."],
  [
    "geohash, quadtree",
    /geohash|quadtree|spatial index|PostGIS/i,
    "Ways to cut a map into cells, so that nearby things are found quickly.",
  ],
  ["GPU", /\bGPU/i, "The expensive chip on which an AI model runs."],
  [
    "hash",
    /\bhash/i,
    "A short fingerprint that is computed from data. The same data always gives the same hash.",
  ],
  ["heartbeat", /heartbeat/i, "A regular signal that a machine or a phone is still there."],
  [
    "hedged request",
    /\bhedg/i,
    "Asking a second machine if the first is slow, and taking the earlier answer.",
  ],
  [
    "histogram, percentile",
    /histogram|percentile/i,
    "Ways to say how values are spread, such as the time within which 99 of 100 requests finish.",
  ],
  [
    "HLS, DASH, manifest",
    /\bHLS\b|\bDASH\b|manifest/i,
    "A video is sent as short segments. Its manifest lists them, in each quality.",
  ],
  [
    "hot key",
    /\bhot (?:key|shard|row)/i,
    "One item that gets so much traffic that its machine cannot keep up.",
  ],
  [
    "idempotency key",
    /idempoten/i,
    "An ID that a request keeps when it is sent again, so that it takes effect only once.",
  ],
  ["impression", /impression/i, "One showing of an ad."],
  ["index", /\bindex/i, "A sorted list beside the data, to find rows without reading them all."],
  ["jitter", /jitter/i, "A small random delay, so that not everything starts at once."],
  ["journal", /journal/i, "A list of all changes in order, from which the data can be rebuilt."],
  [
    "key-value store",
    /key-value|wide-column/i,
    "A database that finds rows only by their key, and spreads easily over many machines. Cassandra and DynamoDB count as such.",
  ],
  [
    "KV cache, prefill",
    /\bKV\b|prefill|PagedAttention/i,
    "An AI model first reads the whole prompt (prefill). It keeps notes on it in memory (the KV cache) while it writes the answer.",
  ],
  ["lambda", /lambda/i, "Counting twice: quickly as events arrive, and exactly later on."],
  ["latency", /\blatency/i, "How long a request takes."],
  [
    "leader",
    /\bleader(?:s|less)?\b/i,
    "The machine that decides on writes. In a leaderless store, any replica takes them.",
  ],
  [
    "lease",
    /\bleas(?:e|es|ed)\b/i,
    "A claim on some work that runs out unless its holder renews it.",
  ],
  [
    "least recently used",
    /least recently used|\bLRU\b/i,
    "When a cache is full, it drops what has gone unused longest.",
  ],
  ["load balancer", /\bbalancer/i, "A box that spreads requests over several machines."],
  ["load shedding", /\bshed/i, "Refusing some requests, so that the others still succeed."],
  ["lock", /\block(?:s|ed|ing)?\b/i, "A claim on a row, which makes other writers wait."],
  ["matching engine", /matching engine/i, "The program that pairs buyers' and sellers' orders."],
  [
    "metadata",
    /metadata/i,
    "Facts about a file, such as its name and owner, as opposed to its content.",
  ],
  ["namespace", /namespace/i, "One user's files, or one shared folder."],
  ["object store", /object stor/i, "Cheap storage for files of any size, such as S3."],
  [
    "operational transformation",
    /operational transform/i,
    "Adjusting an edit for the edits that others made at the same time.",
  ],
  [
    "origin, shield",
    /\borigins?\b|\bshield/i,
    "The origin has the original files that a CDN copies. A shield is one more cache in front of it.",
  ],
  [
    "outbox",
    /\boutbox/i,
    "A table of messages to send, written together with the data, so that a crash cannot lose them.",
  ],
  ["p99", /\bp99/i, "The time within which 99 of 100 requests finish."],
  ["partition key", /partition/i, "The field that decides which shard holds a row."],
  [
    "pk, fk",
    /\b[pf]k\b/,
    "The primary key identifies a row. A foreign key points at a row of another table.",
  ],
  [
    "polling",
    /\bpoll(?:s|ing)?\b/i,
    "Asking again and again whether there is news. In a long poll, the server waits with its answer until there is.",
  ],
  ["presigned URL", /pre-?signed/i, "A link that permits one upload or download for a short time."],
  [
    "primary",
    /\bprimary\b(?! key)/i,
    "The replica that takes the writes, and passes them on to the others.",
  ],
  ["purge", /\bpurg/i, "Removing a file from all caches."],
  ["queue", /\bqueue/i, "A list of work that waits for a worker. Kafka and SQS are queues."],
  ["quorum", /quorum/i, "Enough of the replicas to decide, usually more than half."],
  ["region", /\bregions?\b/i, "A group of data centers in one part of the world."],
  [
    "relational database",
    /relational|\bSQL\b/,
    "A database with tables and transactions, such as PostgreSQL or MySQL.",
  ],
  [
    "rendition, transcoding",
    /rendition|transcod/i,
    "Transcoding converts a video into several sizes and qualities, called renditions.",
  ],
  ["replica", /\breplica/i, "One of several machines that hold the same data."],
  ["reranking", /rerank/i, "Sorting a shortlist again, with a slower and better method."],
  [
    "rollup",
    /roll-?up/i,
    "Totals for each minute or hour, kept so that nobody has to add up the details.",
  ],
  ["robots.txt", /robots\.txt/, "A file in which a website says what crawlers may fetch."],
  [
    "salt",
    /\bsalt/i,
    "A small number added to a hot key, so that its writes spread over several shards.",
  ],
  ["shard", /\bshard/i, "One part of the data, on machines of its own."],
  [
    "SimHash, MinHash",
    /simhash|minhash/i,
    "Fingerprints that are alike for pages that are nearly the same.",
  ],
  ["snapshot", /snapshot/i, "A copy of the data as it was at one moment."],
  ["stale", /\bstale/i, "Out of date."],
  ["standby", /standby/i, "A spare machine that is ready to take over."],
  [
    "time series",
    /\bseries\b/i,
    "One measurement, such as a machine's memory use, recorded again and again.",
  ],
  [
    "timing wheel",
    /timing wheel/i,
    "A calendar in memory with a slot for each second, which holds what is due then.",
  ],
  [
    "token",
    /\btokens?\b(?! bucket)/i,
    "For an AI model, a piece of a word. Elsewhere, a permit or a proof of who you are.",
  ],
  [
    "token bucket",
    /token bucket/i,
    "An allowance that refills steadily. Each request uses up some of it.",
  ],
  ["transaction", /\btransaction/i, "Several writes that all take effect, or none."],
  ["trie", /\btrie\b/i, "A tree of words, letter by letter, which finds all that begin alike."],
  ["TTL", /\bTTL/i, "Time to live: how long a copy is kept before it expires."],
  [
    "unique constraint",
    /unique constraint/i,
    "The database refuses a second row with the same value.",
  ],
  ["upsert", /upsert/i, "Writing a row, or replacing it if it exists."],
  [
    "WebSocket, server-sent events",
    /websocket|server-sent/i,
    "A connection that stays open, so that the server can send updates at any time.",
  ],
  ["worker", /\bworker/i, "A machine that does work in the background, while no user waits."],
];

/** The terms that a text uses. Without a text, all of them. */
export function termsIn(text?: string): Term[] {
  return TERMS.filter(([, spelling]) => text === undefined || spelling.test(text)).map(
    ([name, , meaning]) => ({ name, meaning }),
  );
}

/** For one reading from top to bottom: each call gives the terms of its text that no earlier call gave. */
export function firstUses(): (text: string) => Term[] {
  const defined = new Set<string>();
  return (text) => {
    const terms = termsIn(text).filter(({ name }) => !defined.has(name));
    for (const { name } of terms) defined.add(name);
    return terms;
  };
}
