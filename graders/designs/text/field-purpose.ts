import { nameWords, normalizeName } from "./names.ts";

/** A generic purpose of an API field, inferred from its name. */
export type Purpose = "key" | "cursor" | "limit" | "offset" | "user" | "credentials" | "option";

const USERS =
  "user|owner|sender|author|customer|driver|rider|passenger|follower|viewer|buyer|guest|fan|editor|creator|uploader|reviewer|shopper|account";
/** The pattern for each purpose, tested against the normalized name. The first match wins. */
const PURPOSES: readonly (readonly [Purpose, RegExp])[] = [
  [
    "key",
    /idempotenc[ey]?|idempotent(?=.)|^idem(?:key|token)|dedup(?:lication|ing|e)?|nonce|once(?:tag|key|token|id)$|^x?req(?:uest)?(?:id|key|token|uuid)$|^client\w*(?:id|key|token|seq|ref)$|^(?:retry|attempt|operation|op|mutation|local|temp)(?:id|key|token)$|^clordid$/,
  ],
  [
    "credentials",
    /^(?:authorization|auth|bearer|jwt|cookie|session|(?:session|device)id|(?:auth|access|session|bearer|user)token|x?api(?:dev)?key)$/,
  ],
  [
    "cursor",
    /cursor|continuation|bookmark|checkpoint|^(?:marker|anchor|next|nextpage)$|(?:page|next|paging|pagination|sync|resume)token|^(?:resume|continue)(?:from|at|after)$|^(?:after|before|since|until|older|newer|startingafter|endingbefore|startafter|lastseen|lastsync|lastevaluated|exclusivestart)|^(?:max|min|last)(?:read|known|received|acked)?(?:tweet|post|photo|message|msg|comment|item|event|change|seq|sequence)?(?:id|seq|sequence|key|time|timestamp)$|^last(?:seq|sequence)(?:no|num|number)$/,
  ],
  [
    "limit",
    /^(?:limit|count|first|last|top|take|size|n|k|max|topk|topn|pagesize|pagelimit|perpage|batchsize|atmost|(?:max|num)(?:result|item|count))$/,
  ],
  ["offset", /^(?:offset|skip|page|page(?:number|num|no|index|offset)|startindex)$/],
  [
    "user",
    new RegExp(`^(?:x|current|my|from|caller)?(?:${USERS})(?:id|uuid)?$|^(?:uid|createdby)$`),
  ],
  [
    "option",
    /^(?:amount|currency|contenttype|accept|lang|language|format|sort|sortby|orderby|timezone|field|include|expand)$|reply|^parent/,
  ],
];

export function purposeOf(name: string): Purpose | undefined {
  const key = normalizeName(name);
  return PURPOSES.find(([, pattern]) => pattern.test(key))?.[0];
}

/** Things whose ID stays the same across a client's requests, and so cannot be an idempotency key. */
const LONG_LIVED: ReadonlySet<string> = new Set(
  `${USERS}|device|session|app|api|secret|auth|access|tenant|org|merchant|install`.split("|"),
);

/** Whether `purposeOf` is a false positive: `clientUserId` is not an idempotency key, nor `afternoon` a cursor. */
export function isLookalike(name: string): boolean {
  const words = nameWords(name);
  const [purpose, pattern] = PURPOSES.find(([it]) => it === purposeOf(name)) ?? [];
  const match = pattern?.exec(words.join(""));
  if (!match) return false;
  if (purpose === "key" && words[0] === "client" && LONG_LIVED.has(words.at(-2) ?? "")) return true;
  const edges = [0, ...words.map((_, at) => words.slice(0, at + 1).join("").length)];
  return !edges.includes(match.index) || !edges.includes(match.index + match[0].length);
}
