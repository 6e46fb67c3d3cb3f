const READS = new Set(
  `read get select fetch load lookup look query find check scan search list download retrieve exist poll pull hydrate
  resolve verify stream pop dequeue validate authenticate match multiget scatter`.split(/\s+/),
);
const WRITES = new Set(
  `write insert put set update upsert save store append add increment decrement delete remove create record push upload
  mark reserve lock cache fill populate invalidate evict index persist commit hold claim release confirm flush refresh
  renew overwrite merge log take register backfill warm archive prepend expire consume dump enqueue schedule cancel
  assign acquire ingest lease publish clear remember swap replace reset unlock advance rebuild`.split(
    /\s+/,
  ),
);
/** Commands of Redis, by their stems. */
const READ_COMMAND =
  /^(?:[hlsz]?m?(?:get(?:all)?|ismember|member|(?:rev)?(?:range|rank)(?:by\w+)?|score|card|len|scan)|b?[lrsz]pop(?:min|max)?|geo(?:search|radius|pos)|x(?:read\w*|range))$/;
const WRITE_COMMAND =
  /^(?:[hl]?m?set(?:nx|ex)?|[hz]?(?:incr|decr)(?:by\w*)?|(?:[szx]|pf|geo)add|[lr]push|[lsz]rem\w*|h?del|[lx]trim|eval(?:sha)?|unlink)$/;

/** What a word does to data, if it is a verb for that. It is lowercase and singular. */
export function verbOf(word: string): "read" | "write" | undefined {
  if (READS.has(word) || READ_COMMAND.test(word)) return "read";
  return WRITES.has(word) || WRITE_COMMAND.test(word) ? "write" : undefined;
}
