const EMPTY_CONTAINER =
  /^(\w+)(?::[^=]+| *)= *(?:\{\}|\[\]|(?:collections\.)?(?:(?:dict|list|set|deque|Counter|OrderedDict)\(\)|defaultdict\())/;

/**
 * An empty container in a class body carries data from one test run into the next. The failing
 * calls alone then cannot explain the wrong answer, so the report points to that line.
 */
export function sharedAttributeNote(source: string): string | undefined {
  const blocks: { indent: number; isClass: boolean }[] = [];
  const ownNames = new Set(source.match(/(?<=\bself\.)\w+(?=(?::[^=\n]{1,200}| *)=[^=])/g));
  for (const [index, line] of source.split(/\r\n?|\n/).entries()) {
    const code = line.trimStart();
    // A closing bracket continues an earlier line, such as a long signature.
    if (/^($|[#)\]}])/.test(code)) continue;
    const indent = line.length - code.length;
    while ((blocks.at(-1)?.indent ?? -1) >= indent) blocks.pop();
    const name = EMPTY_CONTAINER.exec(code)?.[1];
    if (name !== undefined && blocks.at(-1)?.isClass === true && !ownNames.has(name))
      return `Line ${index + 1} creates \`${name}\` in the class body, so all instances share it, even across tests. Create it in __init__ instead.`;
    blocks.push({ indent, isClass: code.startsWith("class ") });
  }
  return undefined;
}
