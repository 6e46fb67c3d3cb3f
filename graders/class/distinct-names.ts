/** Hands out each name once, ignoring case and Unicode form as some file systems do. A repeat gets a number. */
export function distinctNames(): (name: string) => string {
  const taken = new Set<string>();
  const keyOf = (name: string): string => name.toLowerCase().normalize();
  return (name) => {
    let free = name;
    for (let number = 2; taken.has(keyOf(free)); number += 1) free = `${name} (${number})`;
    taken.add(keyOf(free));
    return free;
  };
}
