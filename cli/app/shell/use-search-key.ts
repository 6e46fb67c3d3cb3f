import { useLocation } from "wouter";
import { ADDRESS } from "../../workspace/api/addresses.ts";
import { commandKey } from "../controls/command-key.ts";
import { useWindowEvent } from "../controls/use-window-event.ts";

/** Ctrl+K or ⌘K opens the search, unless an editor has taken the key. */
export function useSearchKey(): void {
  const [address, navigate] = useLocation();
  useWindowEvent("keydown", (event) => {
    if (commandKey(event) !== "k" || event.shiftKey || event.defaultPrevented) return;
    event.preventDefault();
    if (address === ADDRESS.search) document.querySelector<HTMLElement>("[type=search]")?.focus();
    else navigate(ADDRESS.search);
  });
}
