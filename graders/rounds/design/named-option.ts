import { ATTRIBUTES } from "../../designs/task/attributes.ts";

const { id, guard, key, mode, ack, copy, fail, route } = ATTRIBUTES;

/** The options of a step describe a technique in plain words, but a candidate says its name. */
const NAMES: readonly (readonly [option: string | undefined, name: RegExp])[] = [
  [id.choices["snowflake"], /\bsnowflake/i],
  [id.choices["uuid"], /\b[ug]uid/i],
  [id.choices["counter"], /\b(?:(?:shared|global|central) counter|ticket server|key generation)/i],
  [id.choices["natural"], /\bnatural key/i],
  [guard.choices["state"], /\bconditional (?:write|update|put)/i],
  [guard.choices["version"], /\b(?:optimistic|version (?:number|column|check)|fencing token)/i],
  [guard.choices["unique"], /\bunique (?:constraint|index)/i],
  [guard.choices["lock"], /\b(?:pessimistic|for update|row[- ](?:level )?lock|serializable)/i],
  [guard.choices["atomic"], /\b(?:lua|atomic (?:incr|decr))/i],
  [guard.choices["owner"], /\bsingle[- ]writer/i],
  [guard.choices["none"], /\blast[- ]writer?[- ]wins/i],
  [
    key.choices["caller"],
    /^(?=.*\b(?:client|caller))(?!.*\bserver).*\bidempotency[- ](?:key|token)/i,
  ],
  [mode.choices["overwrite"], /\boverwrit/i],
  [mode.choices["add"], /\bincrement/i],
  [ack.choices["none"], /\bfire[- ]and[- ]forget/i],
  [ack.choices["after"], /\bafter (?:\w+ ){0,3}process/i],
  [copy.choices["nearest"], /\b(?:local|closest) replica/i],
  [fail.choices["skip"], /\bfails?[- ]open/i],
  [fail.choices["stop"], /\bfails?[- ]closed/i],
  [fail.choices["retry"], /\bretr(?:y|ies)\b/i],
  [fail.choices["fallback"], /\bfalls? ?back/i],
  [fail.choices["hedge"], /\bhedg/i],
  [route.choices["all"], /\bbroadcast/i],
  [route.choices["any"], /\bround[- ]robin/i],
];
/** With such a word, the candidate may be weighing, rejecting or altering the technique. */
const DOUBT =
  /\b(?:no|not|never|cannot|without|avoid\w*|skip|instead|rather|than|but|or|then|too|(?<!\b(?:where|if) .*)(?:is|are)|(?<!\b(?:i|we) )would|will|what|why|how|first|short\w*|truncat\w*)\b|n['’]t\b/i;

/**
 * The index of the one option whose technique a reply names.
 * @param choice the reply without its reason
 */
export function namedOption(
  reply: string,
  choice: string,
  options: readonly string[],
): number | undefined {
  const [named, rival] = NAMES.filter(
    ([it = "", name]) => options.includes(it) && name.test(reply),
  );
  if (named === undefined || rival !== undefined || DOUBT.test(choice)) return undefined;
  const [option = "", name] = named;
  return name.test(choice) ? options.indexOf(option) : undefined;
}
