const AT_A_LOSS =
  /^(?:(?:um+|hm+|sorry|honestly),? )*(?:i ?)?(?:don['’]?t know|do not know|dunno|(?:have )?no (?:idea|clue)|(?:am |['’]m )?not sure|idk)\b/i;
/** "Not sure, but I would shard by user" goes on to answer. */
const MAX_WORDS_AFTER = 3;

/** Whether a reply only says that the candidate has no answer. */
export function isAtALoss(reply: string): boolean {
  const [admission] = AT_A_LOSS.exec(reply.trim()) ?? [];
  if (admission === undefined) return false;
  const rest = reply.trim().slice(admission.length);
  return (rest.match(/[\p{L}\d]+/gu) ?? []).length <= MAX_WORDS_AFTER && !/\bbut\b/i.test(rest);
}
