import { useState } from "react";
import { readStored, store } from "../../data/browser-storage.ts";

/** The words in the field of the page at this address. The browser keeps them, so they outlast the page. */
export function useKeptWords(address: string): [string, (words: string) => void] {
  const key = `kata-say-it:${address}`;
  const [words, setWords] = useState(() => readStored(key) ?? "");
  const keep = (typed: string): void => {
    store(key, typed === "" ? undefined : typed);
    setWords(typed);
  };
  return [words, keep];
}
