import { readFileSync } from "node:fs";
import { isBuiltin } from "node:module";
import { gunzipSync } from "node:zlib";
import { parseSync } from "rolldown/utils";

export function importsOf(file: string): string[] {
  const bytes = readFileSync(file);
  const source = (file.endsWith(".gz") ? gunzipSync(bytes) : bytes).toString();
  const { module } = parseSync(file.replace(/\.gz$/, ""), source);
  const { staticImports, staticExports, dynamicImports } = module;
  return [
    ...staticImports.map(({ moduleRequest }) => moduleRequest.value),
    ...staticExports.flatMap(({ entries }) =>
      entries.flatMap((it) => it.moduleRequest?.value ?? []),
    ),
    ...dynamicImports.flatMap(
      ({ moduleRequest: { start, end } }) =>
        /^"([^"]*)"$/.exec(source.slice(start, end))?.[1] ?? [],
    ),
  ];
}

export function isProvidedBy(packages: readonly string[], id: string): boolean {
  return isBuiltin(id) || packages.some((name) => id === name || id.startsWith(`${name}/`));
}
