const STEP_PHRASES: Readonly<Record<string, string>> = {
  "call provider": "call the provider",
  "visit provider": "send the client to the provider",
  hold: "hold a connection open",
  push: "push to a client",
  send: "send to a queue",
};

/** A step as a verb phrase: `write tweets`, `call the provider`. */
export function stepText(step: string): string {
  return STEP_PHRASES[step] ?? step.replace(/^work (.*)/, "do the work `$1`");
}

/** A clause from a task's definition, as a sentence of its own. */
export function asSentence(clause: string): string {
  const sentence = clause.charAt(0).toUpperCase() + clause.slice(1);
  return /[.?]$/.test(sentence) ? sentence : `${sentence}.`;
}
