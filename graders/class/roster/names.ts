/** Marks that people often leave out. In other scripts, a mark is a vowel, or makes another letter. */
const ACCENTS = /(?<=[\p{sc=Latin}\p{sc=Greek}\p{sc=Cyrillic}\p{sc=Hebrew}\p{sc=Arabic}])\p{M}+/gu;

/** A name's words in lower case, without punctuation. */
export function wordsOf(name: string): string[] {
  return (
    name
      .normalize()
      .toLowerCase()
      .match(/[\p{L}\p{M}\p{N}]+/gu) ?? []
  );
}

/** What is left of a name in any platform's file names. */
export function lettersOf(name: string): string {
  return wordsOf(name).join("");
}

/** Which words of a person's name are in a file's name, apart from accents. */
export function findWords(person: string, fileName: string): Record<"found" | "missing", string[]> {
  const plain = (text: string): string => text.normalize("NFD").replace(ACCENTS, "");
  const letters = lettersOf(plain(fileName));
  const words = wordsOf(plain(person));
  return {
    found: words.filter((word) => letters.includes(word)),
    missing: words.filter((word) => !letters.includes(word)),
  };
}
