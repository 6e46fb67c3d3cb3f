/** The names that a stub exports as values, in order. An attempt must export them too. */
export function valueExports(stubSource: string): string[] {
  const declaration =
    /^export (?:abstract class|class|async function\*?|function\*?|const) (\w+)/gm;
  return [...stubSource.matchAll(declaration)].map((match) => match[1] ?? "");
}
