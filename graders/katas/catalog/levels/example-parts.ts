import { type ESTree, parseSync } from "rolldown/utils";

interface ExampleTest {
  readonly name: string;
  readonly from: number;
  readonly to: number;
}

/** The top-level tests in an examples file. */
export function exampleTests(source: string): ExampleTest[] {
  const { body } = parseSync("examples.test.ts", source).program;
  return body.flatMap((statement, at) => {
    const name = testName(statement);
    return name === undefined ? [] : [{ name, from: body[at - 1]?.end ?? 0, to: statement.end }];
  });
}

/**
 * The examples file with only the named tests, and with the `hidden` names removed from its
 * imports.
 */
export function onlyExamples(
  source: string,
  names: readonly string[],
  hidden: readonly string[],
): string {
  const kept = exampleTests(source)
    .filter(({ name }) => !names.includes(name))
    .reduceRight((text, { from, to }) => text.slice(0, from) + text.slice(to), source);
  return kept.replace(/(?<=^import (?:type )?\{)[^}]*(?=\} from "\.\/)/gm, (list) => {
    const imported = list.split(",").map((name) => name.trim());
    return ` ${imported.filter((name) => name !== "" && !hidden.includes(name.replace(/^type /, ""))).join(", ")} `;
  });
}

function testName(statement: ESTree.Node): string | undefined {
  if (statement.type !== "ExpressionStatement" || statement.expression.type !== "CallExpression")
    return undefined;
  const {
    callee,
    arguments: [name],
  } = statement.expression;
  const isTest = callee.type === "Identifier" && ["test", "it"].includes(callee.name);
  return isTest && name?.type === "Literal" ? String(name.value) : undefined;
}
