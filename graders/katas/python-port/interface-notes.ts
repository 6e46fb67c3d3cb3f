import type { PythonInterface, VariedHint } from "../../model/python-interface.ts";

const FORMS: Readonly<Record<VariedHint, string>> = {
  Awaitable: "An `Awaitable` that you get may be a coroutine, a `Task` or a `Future`.",
  Sequence: "A `Sequence` that you get may be a list or a tuple.",
  Iterable: "An `Iterable` that you get may be a list, a tuple or an iterator.",
  Mapping: "A `Mapping` that you get may be read-only.",
};

/** A paragraph that states the rules which apply only in Python. Empty if there are none. */
export function interfaceNotes(described: PythonInterface): string {
  const json = JSON.stringify(described);
  const notes = [];
  for (const [hint, note] of Object.entries(FORMS))
    if (json.includes(`"hint":"${hint}"`)) notes.push(note);
  if (described.processes) notes.push(hashNote(described));
  return notes.length === 0 ? "" : `${notes.join("\n")}\n\n`;
}

function hashNote({ types }: PythonInterface): string {
  const classes = Object.keys(types).filter((name) => types[name]?.kind === "class");
  let each = classes.map((name) => `\`${name}\``).join(" and each ");
  if ("NodeContext" in types) each = "boot of a node";
  if ("Infra" in types) each = "boot of an instance";
  return `Each ${each} stands for a new process, with its own \`hash()\` of strings and bytes.`;
}
